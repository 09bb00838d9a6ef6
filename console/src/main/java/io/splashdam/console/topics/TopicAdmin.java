package io.splashdam.console.topics;

import io.splashdam.broker.Broker;
import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.cluster.TopicImage;
import io.splashdam.broker.cluster.security.AclOperation;
import io.splashdam.broker.cluster.security.ResourceType;
import io.splashdam.broker.config.TopicConfig;
import io.splashdam.broker.config.setting.ConfigChange;
import io.splashdam.broker.config.setting.ConfigDescription;
import io.splashdam.broker.config.setting.ConfigException;
import io.splashdam.broker.controller.Controller.Outcome;
import io.splashdam.broker.controller.Topics;
import io.splashdam.broker.observe.EventLine;
import io.splashdam.broker.quota.QuotaType;
import io.splashdam.console.http.Refusal;
import io.splashdam.console.http.User;
import io.splashdam.console.http.Waiting;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Creates topics and changes their settings, with the ACLs and audit events of Kafka's APIs. Thread-safe. */
record TopicAdmin(Broker broker) {
    /** Null selects the default of the broker. */
    record Creation(
            String name,
            @Nullable Integer partitions,
            @Nullable Integer replicas,
            @Nullable Map<String, String> settings) {}

    record Created(String name, int partitions) {}

    /** A null value restores the default. {@code acceptsLoss} confirms a change that can delete records. */
    record Edit(
            String name, @Nullable String value, @Nullable Boolean acceptsLoss) {}

    record Setting(String name, @Nullable String value, String source, String description) {}

    record Settings(List<Setting> settings) {}

    Created create(User user, Creation wanted) {
        if (!user.allows(AclOperation.CREATE, ResourceType.CLUSTER, ResourceType.CLUSTER_NAME)) {
            user.require(AclOperation.CREATE, ResourceType.TOPIC, wanted.name());
        }
        var requested = new Topics.NewTopic(
                wanted.name(),
                Objects.requireNonNullElse(wanted.partitions(), -1),
                Objects.requireNonNullElse(wanted.replicas(), -1),
                Objects.requireNonNullElse(wanted.settings(), Map.of()));
        Topics.NewTopic topic = broker.topics().permitted(requested, user.permissions());
        EventLine event =
                EventLine.of("admin.changed").with("request", "CreateTopics").with("target", wanted.name());
        int partitions = broker.topics().partitionsOf(topic);
        user.admit(QuotaType.MUTATION, 0);
        await(
                user,
                event,
                broker.topics().onBehalfOf(user.caller()).create(topic, false).thenApply(outcome -> {
                    user.charge(QuotaType.MUTATION, outcome.isDone() ? partitions : 0);
                    return outcome;
                }));
        return new Created(wanted.name(), partitions);
    }

    Settings settings(User user, String topic) {
        user.require(AclOperation.DESCRIBE_CONFIGS, ResourceType.TOPIC, topic);
        return describe(configOf(existing(topic, broker.image().topic(topic))));
    }

    Settings change(User user, String topic, Edit edit) {
        user.require(AclOperation.ALTER_CONFIGS, ResourceType.TOPIC, topic);
        TopicConfig before = configOf(existing(topic, broker.image().topic(topic)));
        List<ConfigChange> changes = List.of(new ConfigChange(
                edit.value() == null ? ConfigChange.Op.DELETE : ConfigChange.Op.SET, edit.name(), edit.value()));
        TopicConfig after = validated(before, changes);
        Optional<String> loss = new RecordLoss(before, after).warning();
        if (loss.isPresent() && !Boolean.TRUE.equals(edit.acceptsLoss())) {
            throw Refusal.conflict(loss.get());
        }
        EventLine event = EventLine.of("config.changed")
                .with("type", "TOPIC")
                .with("name", topic)
                .with("keys", edit.name());
        await(user, event, broker.topics().onBehalfOf(user.caller()).alterConfigs(topic, changes, false));
        return describe(after);
    }

    private static TopicConfig validated(TopicConfig before, List<ConfigChange> changes) {
        try {
            return before.with(changes);
        } catch (ConfigException e) {
            throw Refusal.badRequest(String.valueOf(e.getMessage()));
        }
    }

    /** The event is also written if the change takes effect after the request has given up. */
    private static void await(User user, EventLine event, CompletableFuture<Outcome> change) {
        CompletableFuture<Outcome> audited = change.thenApply(outcome -> {
            if (outcome.isDone() || outcome.error() == ErrorCode.REQUEST_TIMED_OUT) {
                user.audit(outcome.isDone() ? event : event.with("error", outcome.error()));
            }
            return outcome;
        });
        Outcome outcome = Waiting.resultOf(audited, "The controller");
        if (!outcome.isDone()) {
            throw switch (outcome.error()) {
                case TOPIC_ALREADY_EXISTS -> Refusal.conflict(outcome.message());
                case REQUEST_TIMED_OUT, KAFKA_STORAGE_ERROR, UNKNOWN_SERVER_ERROR ->
                    Refusal.unavailable(outcome.message());
                default -> Refusal.badRequest(outcome.message());
            };
        }
    }

    private static Settings describe(TopicConfig config) {
        return new Settings(config.describe().stream()
                .map(each -> new Setting(each.name(), each.value(), source(each), each.documentation()))
                .toList());
    }

    private static String source(ConfigDescription setting) {
        return switch (setting.source()) {
            case DYNAMIC_TOPIC -> "topic";
            case DEFAULT -> "default";
            default -> "broker";
        };
    }

    TopicConfig configOf(TopicImage topic) {
        return TopicConfig.ofExisting(broker.config(), topic);
    }

    static <T> T existing(String name, @Nullable T topic) {
        if (topic == null) {
            throw Refusal.notFound("There is no topic " + name + ".");
        }
        return topic;
    }
}
