package io.splashdam.console.watch;

import io.splashdam.broker.cluster.BrokerImage;
import io.splashdam.broker.cluster.TopicImage;
import io.splashdam.broker.cluster.security.AclOperation;
import io.splashdam.broker.cluster.security.ResourceType;
import io.splashdam.broker.console.InstanceReport;
import io.splashdam.console.http.Permission;
import io.splashdam.console.snapshot.ApplicationState;
import io.splashdam.console.snapshot.ConnectorState;
import io.splashdam.console.snapshot.GroupState;
import io.splashdam.console.snapshot.Snapshot;
import io.splashdam.console.snapshot.TopicState;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds out what has changed between two snapshots. Pure. */
final class Changes {
    private final long nowMs;
    private final List<Change> found = new ArrayList<>();

    private Changes(long nowMs) {
        this.nowMs = nowMs;
    }

    /** Compares the metadata, which every snapshot has completely. */
    static List<Change> ofMetadata(Snapshot before, Snapshot after) {
        Changes changes = new Changes(after.timeMs());
        changes.topics(before.topics(), after.topics());
        after.nodes()
                .forEach(node -> changes.node(
                        before.image().broker(node.id()), after.image().broker(node.id())));
        return changes.found;
    }

    /** Compares what the nodes have reported. */
    static List<Change> ofReports(Snapshot before, Snapshot after) {
        Changes changes = new Changes(after.timeMs());
        after.applications()
                .forEach((id, application) ->
                        changes.application(before.applications().get(id), application));
        before.applications().keySet().stream()
                .filter(id -> !after.applications().containsKey(id))
                .forEach(id -> changes.add(Subject.ofApplication(id), "stopped"));
        after.connectors().forEach((id, connector) -> {
            ConnectorState earlier = before.connectors().get(id);
            if (earlier == null
                    || !earlier.report().state().equals(connector.report().state())) {
                changes.add(
                        Subject.ofConnector(connector),
                        changedTo(connector.report().state()));
            }
        });
        after.groups().forEach((id, group) -> {
            GroupState earlier = before.groups().get(id);
            if (group.hasMembers() != (earlier != null && earlier.hasMembers())
                    && !after.isOfPipeline(id)
                    && !before.isOfPipeline(id)) {
                changes.add(Subject.ofGroup(id), group.hasMembers() ? "got its first member" : "lost its last member");
            }
        });
        return changes.found;
    }

    private void topics(Map<String, TopicState> before, Map<String, TopicState> after) {
        before.forEach((name, topic) -> {
            if (!after.containsKey(name)) {
                add(Subject.ofTopic(name), "was deleted");
            }
        });
        after.forEach((name, topic) -> {
            TopicState earlier = before.get(name);
            if (earlier != null && earlier.image().id().equals(topic.image().id())) {
                topic(earlier.image(), topic.image());
            } else if (!topic.isInternal()) {
                add(
                        Subject.ofTopic(name),
                        "was created" + (earlier == null ? "" : " again") + " with "
                                + Words.count(topic.image().partitions(), "partition"));
            }
        });
    }

    private void topic(TopicImage before, TopicImage after) {
        String name = after.name();
        if (before.partitions() != after.partitions()) {
            add(
                    Subject.ofTopic(name),
                    "increased from " + before.partitions() + " to " + after.partitions() + " partitions");
        }
        if (!before.configs().equals(after.configs())) {
            Subject settings = new Subject(
                    name,
                    "topics/" + name + "/settings",
                    new Permission(AclOperation.DESCRIBE_CONFIGS, ResourceType.TOPIC, name));
            Stream.concat(before.configs().keySet().stream(), after.configs().keySet().stream())
                    .distinct()
                    .filter(key -> !Objects.equals(
                                    before.configs().get(key), after.configs().get(key))
                            && !key.endsWith(".throttled.replicas"))
                    .forEach(key -> add(
                            settings,
                            "changed " + key + " to " + after.configs().getOrDefault(key, "its default")));
        }
    }

    private void node(@Nullable BrokerImage before, @Nullable BrokerImage after) {
        if (after == null) {
            return;
        }
        Subject node = Subject.ofNode(after.id());
        if (before == null) {
            add(node, "joined the cluster");
        } else if (before.epoch() != after.epoch()) {
            add(node, "restarted");
        } else if (before.isFenced() != after.isFenced()) {
            add(node, after.isFenced() ? "went offline" : "came online");
        }
    }

    private void application(@Nullable ApplicationState before, ApplicationState after) {
        Subject subject = Subject.ofApplication(after.id());
        String instances = Words.count(after.instances().size(), "instance");
        if (before == null) {
            add(subject, "started with " + instances);
        } else if (!before.steps().all().isEmpty()
                && !after.steps().all().isEmpty()
                && !before.steps().topology().equals(after.steps().topology())) {
            add(subject, "changed its topology");
        } else if (before.instances().size() != after.instances().size()) {
            add(subject, "changed from " + before.instances().size() + " to " + instances);
        } else if (!before.reports()
                .map(InstanceReport::instance)
                .toList()
                .equals(after.reports().map(InstanceReport::instance).toList())) {
            add(subject, "restarted an instance");
        } else if (!before.state().equals(after.state())) {
            add(subject, changedTo(after.state()));
        }
    }

    private static String changedTo(String state) {
        return "changed its state to " + state.toLowerCase(Locale.ROOT).replace('_', ' ');
    }

    private void add(Subject subject, String text) {
        found.add(new Change(nowMs, subject, text));
    }
}
