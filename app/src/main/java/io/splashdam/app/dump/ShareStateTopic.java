package io.splashdam.app.dump;

import io.splashdam.broker.coordinator.CoordinatorRecord;
import io.splashdam.broker.coordinator.share.SharePartitionKey;
import io.splashdam.broker.coordinator.share.ShareRecords;
import io.splashdam.broker.coordinator.share.ShareSnapshot;
import io.splashdam.broker.coordinator.share.ShareState;
import io.splashdam.broker.coordinator.share.ShareUpdate;
import io.splashdam.broker.coordinator.share.StateBatch;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import org.apache.kafka.common.Uuid;
import org.jspecify.annotations.Nullable;

/** Decodes one record of {@code __share_group_state} into {@code fields}. {@link ShareRecords} describes the format. */
record ShareStateTopic(Map<String, Object> fields) implements ShareRecords.Visitor {
    static void read(byte[] key, byte @Nullable [] value, Map<String, Object> fields) {
        if (!ShareRecords.decode(new CoordinatorRecord(key, value), new ShareStateTopic(fields))) {
            throw new IllegalArgumentException("unknown kind");
        }
    }

    @Override
    public void onSnapshot(SharePartitionKey key, @Nullable ShareSnapshot snapshot) {
        addKey("snapshot", key);
        if (snapshot == null) {
            fields.put("deleted", true);
            return;
        }
        fields.put("snapshot_epoch", snapshot.snapshotEpoch());
        fields.put("state_epoch", snapshot.state().stateEpoch());
        fields.put("leader_epoch", snapshot.leaderEpoch());
        fields.put("created", snapshot.createWallMs());
        fields.put("written", snapshot.writeWallMs());
        addState(snapshot.state());
    }

    @Override
    public void onUpdate(SharePartitionKey key, ShareUpdate update) {
        addKey("update", key);
        fields.put("snapshot_epoch", update.snapshotEpoch());
        fields.put("leader_epoch", update.leaderEpoch());
        addState(update.change());
    }

    private void addKey(String kind, SharePartitionKey key) {
        fields.put("kind", kind);
        fields.put("group", key.groupId());
        fields.put("topic_id", topicId(key.topicId()));
        fields.put("partition", key.partition());
    }

    private void addState(ShareState state) {
        fields.put("start_offset", state.startOffset());
        fields.put("delivery_complete_count", state.deliveryCompleteCount());
        fields.put("exhausted_count", state.exhaustedCount());
        fields.put(
                "batches",
                state.batches().stream().map(ShareStateTopic::fieldsOf).toList());
    }

    private static Map<String, Object> fieldsOf(StateBatch batch) {
        var batchFields = new LinkedHashMap<String, Object>();
        batchFields.put("first_offset", batch.firstOffset());
        batchFields.put("last_offset", batch.lastOffset());
        batchFields.put("state", batch.state().name().toLowerCase(Locale.ROOT));
        batchFields.put("delivery_count", batch.deliveryCount());
        return batchFields;
    }

    /** Returns an id in Kafka's notation. */
    static String topicId(UUID id) {
        return new Uuid(id.getMostSignificantBits(), id.getLeastSignificantBits()).toString();
    }
}
