package io.splashdam.streams.engine.kafka;

import io.splashdam.streams.engine.log.LogAccessFailure;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.topology.Profile;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.CreateTopicsOptions;
import org.apache.kafka.clients.admin.CreateTopicsResult;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.errors.InvalidConfigurationException;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.errors.TopicExistsException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates one topic, with the {@link PermittedSettings} if the cluster refuses the wanted ones. Thread-safe.
 *
 * @param partitions -1 for the default of the brokers
 * @param replicas -1 for the default of the brokers
 */
record TopicCreation(SharedAdminClient admin, String topic, int partitions, short replicas) {
    private static final Logger log = LoggerFactory.getLogger(TopicCreation.class);

    /** Returns the settings of the new topic, or null if it exists. {@link LogClient#createTopicIfAbsent} describes the parameters. */
    @Nullable
    Map<String, String> create(Map<String, String> wanted, Map<String, String> required) {
        try {
            return createOrNegotiate(wanted, required);
        } catch (LogAccessFailure e) {
            if (e.getCause() instanceof TopicExistsException) {
                return null;
            }
            throw e;
        }
    }

    private Map<String, String> createOrNegotiate(Map<String, String> wanted, Map<String, String> required) {
        try {
            request(wanted, false);
            return wanted;
        } catch (LogAccessFailure e) {
            Map<String, String> minimum = new HashMap<>(required);
            minimum.remove(LogClient.REPLICATION_FACTOR);
            // Kafka Streams gives up.
            PermittedSettings.Result permitted = isRefusal(e) && !Profile.isKafkaStreams()
                    ? new PermittedSettings(wanted, this::validate).find(minimum)
                    : null;
            if (permitted == null) {
                throw e;
            }
            request(permitted.settings(), false);
            if (!permitted.costs().isEmpty()) {
                log.warn(
                        "Topic {} has the settings that the cluster permits: {}",
                        topic,
                        String.join("; ", permitted.costs()));
            }
            return permitted.settings();
        }
    }

    private Optional<Map<String, String>> validate(Map<String, String> settings) {
        try {
            return Optional.of(request(settings, true));
        } catch (LogAccessFailure e) {
            if (isRefusal(e)) {
                return Optional.empty();
            }
            throw e;
        }
    }

    /** Missing permissions and invalid replication factors are subclasses of the second exception. */
    private static boolean isRefusal(LogAccessFailure e) {
        Throwable cause = e.getCause();
        return cause instanceof PolicyViolationException
                || (cause != null && cause.getClass() == InvalidConfigurationException.class);
    }

    /** Returns all values of the topic, or none if this client may not read them. */
    private Map<String, String> request(Map<String, String> settings, boolean validatesOnly) {
        NewTopic wanted = new NewTopic(
                        topic,
                        partitions < 0 ? Optional.empty() : Optional.of(partitions),
                        replicas < 0 ? Optional.empty() : Optional.of(replicas))
                .configs(settings);
        CreateTopicsResult created = admin.call("creating topic " + topic, client -> {
            CreateTopicsResult result =
                    client.createTopics(List.of(wanted), new CreateTopicsOptions().validateOnly(validatesOnly));
            return result.all().thenApply(_ -> result);
        });
        Config config = created.config(topic)
                .toCompletionStage()
                .exceptionally(_ -> new Config(List.of()))
                .toCompletableFuture()
                .join();
        Map<String, String> values = new HashMap<>();
        config.entries().forEach(entry -> values.computeIfAbsent(entry.name(), _ -> entry.value()));
        return values;
    }
}
