package io.splashdam.streams.engine.kafka;

import io.splashdam.streams.engine.log.GroupVersion;
import io.splashdam.streams.engine.log.VersionMember;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.ConsumerGroupMetadata;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor;
import org.apache.kafka.common.Cluster;
import org.apache.kafka.common.errors.InconsistentGroupProtocolException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Joins a group with the protocol {@code splashdam-version}. A subscription contains a label, and each assignment has the labels
 * of all members, one in each line. Thread-safe; a thread of its own owns the consumer.
 */
final class KafkaVersionMember implements VersionMember {
    private static final Logger log = LoggerFactory.getLogger(KafkaVersionMember.class);

    private final KafkaPresence presence;
    private volatile Set<String> labels = Set.of();
    private volatile boolean isRefused;
    private volatile boolean hasFailed;

    KafkaVersionMember(
            ClientSettings settings,
            String group,
            String clientId,
            GroupVersion version,
            String label,
            Runnable onRefused) {
        Map<String, Object> config =
                VersionedAssignor.offer(KafkaPresence.config(settings, group, clientId), new Labels(label), version);
        presence = new KafkaPresence(group, config, failure -> {
            if (failure instanceof InconsistentGroupProtocolException) {
                isRefused = true;
                onRefused.run();
            } else {
                hasFailed = true;
                log.warn(
                        "Group {} cannot be joined ({}), so another version cannot see this process",
                        group,
                        failure.getMessage());
            }
        });
    }

    @Override
    public boolean isRefused() {
        return isRefused;
    }

    @Override
    public boolean hasFailed() {
        return hasFailed;
    }

    @Override
    public Set<String> labels() {
        return labels;
    }

    @Override
    public void close() {
        presence.close();
    }

    private static String text(@Nullable ByteBuffer userData) {
        return userData == null
                ? ""
                : StandardCharsets.UTF_8.decode(userData.duplicate()).toString();
    }

    private final class Labels implements ConsumerPartitionAssignor {
        private final String label;

        Labels(String label) {
            this.label = label;
        }

        @Override
        public String name() {
            return "splashdam-version";
        }

        @Override
        public ByteBuffer subscriptionUserData(Set<String> topics) {
            return StandardCharsets.UTF_8.encode(label);
        }

        @Override
        public GroupAssignment assign(Cluster metadata, GroupSubscription group) {
            String all = group.groupSubscription().values().stream()
                    .map(each -> text(each.userData()))
                    .collect(Collectors.joining("\n"));
            Map<String, Assignment> assignments = new HashMap<>();
            for (String member : group.groupSubscription().keySet()) {
                assignments.put(member, new Assignment(List.of(), StandardCharsets.UTF_8.encode(all)));
            }
            return new GroupAssignment(assignments);
        }

        @Override
        public void onAssignment(Assignment assignment, ConsumerGroupMetadata metadata) {
            labels = text(assignment.userData()).lines().collect(Collectors.toUnmodifiableSet());
        }
    }
}
