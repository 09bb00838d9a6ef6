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
import org.jspecify.annotations.Nullable;

/** Decodes one record of {@code __share_group_state} into {@code fields}. */
record ShareStateTopic(Map<String, Object> fields) implements ShareRecords.Visitor {

    static void read(byte[] key, byte @Nullable [] value, Map<String, Object> fields) {
        if (!ShareRecords.decode(new CoordinatorRecord(key, value), new ShareStateTopic(fields))) {
            throw new IllegalArgumentException("unknown kind");
        }
    }

    @Override
    public void onSnapshot(SharePartitionKey key, @Nullable ShareSnapshot snapshot) {
        addKey("share snapshot", key);
        if (snapshot == null) {
            fields.put("deleted", true);
            return;
        }
        fields.put("state_epoch", snapshot.state().stateEpoch());
        addState(snapshot.snapshotEpoch(), snapshot.leaderEpoch(), snapshot.state());
    }

    @Override
    public void onUpdate(SharePartitionKey key, ShareUpdate update) {
        addKey("share update", key);
        addState(update.snapshotEpoch(), update.leaderEpoch(), update.change());
    }

    private void addKey(String kind, SharePartitionKey key) {
        fields.put("kind", kind);
        fields.put("group", key.groupId());
        fields.put("topic_id", OffsetsTopic.topicId(key.topicId()));
        fields.put("partition", key.partition());
    }

    private void addState(int snapshotEpoch, int leaderEpoch, ShareState state) {
        fields.put("snapshot_epoch", snapshotEpoch);
        fields.put("leader_epoch", leaderEpoch);
        fields.put("start_offset", state.startOffset());
        fields.put("complete", state.deliveryCompleteCount());
        fields.put("exhausted", state.exhaustedCount());
        fields.put(
                "batches", state.batches().stream().map(ShareStateTopic::batch).toList());
    }

    private static Map<String, Object> batch(StateBatch batch) {
        var described = new LinkedHashMap<String, Object>();
        described.put("first_offset", batch.firstOffset());
        described.put("last_offset", batch.lastOffset());
        described.put("state", batch.state().name().toLowerCase(Locale.ROOT));
        described.put("delivery_count", batch.deliveryCount());
        return described;
    }
}
