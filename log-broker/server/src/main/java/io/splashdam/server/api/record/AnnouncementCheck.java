package io.splashdam.server.api.record;

import io.splashdam.broker.access.Permissions;
import io.splashdam.broker.cluster.ApplicationsTopic;
import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.cluster.security.AclOperation;
import io.splashdam.broker.record.BatchView;
import io.splashdam.broker.record.RecordCursor;
import io.splashdam.broker.record.RecordView;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Authorizes the records that a client writes to the {@link ApplicationsTopic}, which all teams share
 * (docs/internals/design/security.md).
 *
 * <ul>
 *   <li>A record requires READ on the group of the application in its key.
 *   <li>A summary requires READ on its inputs and WRITE on its outputs. An invented application could otherwise take part in
 *       the plans of others.
 *   <li>Transactions are refused, because an open one would hide all later announcements.
 * </ul>
 */
record AnnouncementCheck(Permissions permissions) {
    record Refusal(ErrorCode error, String message) {}

    /**
     * Returns the reason for refusing a batch, or null if the client may write it.
     *
     * @param records one batch that has passed the {@code BatchCheck}
     */
    @Nullable
    Refusal check(int partition, ByteBuffer records) {
        if (permissions.isUnrestricted()) {
            return null;
        }
        BatchView batch = new BatchView().wrap(records, records.position());
        if (batch.isTransactional()) {
            return new Refusal(
                    ErrorCode.INVALID_RECORD,
                    "The topic " + ApplicationsTopic.NAME + " does not accept transactions; write without one.");
        }
        RecordCursor cursor = new RecordCursor(ApplicationsTopic.MAX_BATCH_BYTES).open(batch);
        Refusal refusal = null;
        while (refusal == null && cursor.next()) {
            refusal = check(partition, cursor.record());
        }
        return refusal;
    }

    private @Nullable Refusal check(int partition, RecordView record) {
        String id = ApplicationsTopic.applicationOf(text(record.keyCopy()));
        if (!permissions.authorizeGroup(AclOperation.READ, id)) {
            return new Refusal(
                    ErrorCode.GROUP_AUTHORIZATION_FAILED,
                    "A record in " + ApplicationsTopic.NAME + " requires READ on the group that its key names.");
        }
        if (partition == ApplicationsTopic.SUMMARIES && !mayUseTopics(fields(text(record.valueCopy())))) {
            return new Refusal(
                    ErrorCode.TOPIC_AUTHORIZATION_FAILED,
                    "An announcement requires READ on the inputs and WRITE on the outputs that it names.");
        }
        return null;
    }

    private boolean mayUseTopics(Map<String, String> summary) {
        // Readers put the id of the application before these names.
        Set<String> repartitions = names(summary.getOrDefault("repartitions", ""));
        return summary.entrySet().stream().allMatch(field -> {
            if (field.getKey().equals("claimed")) {
                return mayUse(AclOperation.WRITE, field.getValue(), Set.of());
            }
            if (field.getKey().endsWith(".outputs")) {
                return mayUse(AclOperation.WRITE, field.getValue(), repartitions);
            }
            return !field.getKey().endsWith(".inputs") || mayUse(AclOperation.READ, field.getValue(), repartitions);
        });
    }

    private boolean mayUse(AclOperation operation, String topics, Set<String> exempt) {
        return names(topics).stream()
                .allMatch(topic -> exempt.contains(topic) || permissions.authorizeTopic(operation, topic));
    }

    /** Must find the same fields as {@code StoreDefinition.parse}, with which applications read a summary. */
    private static Map<String, String> fields(String summary) {
        Map<String, String> fields = new HashMap<>();
        summary.lines()
                .map(line -> line.split("=", 2))
                .filter(pair -> pair.length == 2 && isChecked(pair[0]))
                .forEach(pair -> fields.put(pair[0], pair[1]));
        return fields;
    }

    private static boolean isChecked(String field) {
        return field.equals("repartitions")
                || field.equals("claimed")
                || field.endsWith(".inputs")
                || field.endsWith(".outputs");
    }

    private static Set<String> names(String list) {
        return list.isEmpty() ? Set.of() : Arrays.stream(list.split(",")).collect(Collectors.toSet());
    }

    private static String text(byte @Nullable [] bytes) {
        return bytes == null ? "" : new String(bytes, StandardCharsets.UTF_8);
    }
}
