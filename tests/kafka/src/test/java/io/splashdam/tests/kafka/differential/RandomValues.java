package io.splashdam.tests.kafka.differential;

import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ApiMessageType;
import org.apache.kafka.common.protocol.types.Type;

/**
 * The values that fields of random requests may have. The first value of each field is valid and is chosen most often.
 */
final class RandomValues {
    private static final int VALID_PERCENT = 60;

    /**
     * The values by field name, or more precisely by {@code parent.field}, {@code API.field} or {@code
     * API.parent.field}.
     */
    private static final Map<String, List<Object>> VALUES = new HashMap<>();

    private static final String LONG_NAME = "n".repeat(250);

    static {
        // topics and partitions
        Object[] topics = {
            "t1",
            "byhand",
            "nobody",
            "",
            "a/b",
            "..",
            LONG_NAME,
            "__consumer_offsets",
            "__cluster_metadata",
            "compacted"
        };
        of("name", topics);
        of("topic", topics);
        of("topic_name", topics);
        of("topic_id", id("t1"), id("byhand"), new Uuid(1, 2), Uuid.ZERO_UUID, id("__consumer_offsets"));
        // Kafka creates the topic after its response.
        of("allow_auto_topic_creation", false);
        of("partition", 0, 1, 99, -1);
        of("partition_index", 0, 1, 99, -1);
        of("partition_indexes", 0, 1, 99, -1);
        of("partitions", 0, 1, 99, -1);
        of("index", 0, 1, 99, -1);
        of("current_leader_epoch", -1, 0, 99, -2);
        of("leader_epoch", 0, -1, 99);
        of("replica_id", -1, -2, 5, 1);
        of("timeout_ms", 5_000);
        of("DeleteTopics.timeout_ms", 5_000);
        of("broker_ids", 1, 77, -1);

        // records
        of("acks", (short) -1, (short) 1, (short) 5, (short) -2);
        of("Produce.transactional_id", null, null, null, "nobody's");
        of("Produce.timeout_ms", 5_000, -1);
        of("records", RecordSteps.plain("a", "b"), RecordSteps.plain("x".repeat(200)));
        of("max_wait_ms", 0);
        of("min_bytes", 0, 1);
        of("max_bytes", 1 << 20, 1, 0);
        of("isolation_level", (byte) 0, (byte) 1);
        of("session_id", 0);
        of("session_epoch", -1, 0);
        of("Fetch.replica_id", -1);
        of("fetch_offset", 0L, 2L, -1L, 1_000L);
        of("last_fetched_epoch", -1);
        of("log_start_offset", -1L, 0L);
        of("partition_max_bytes", 1 << 20, 1, 0);
        of("rack_id", "");
        of("timestamp", -1L, -2L, -3L, -4L, -5L, -6L, -7L, 0L, 1L, Long.MAX_VALUE, Long.MIN_VALUE);
        of("offset", 2L, -1L, -2L, 1_000L, 0L);

        // groups
        Object[] groups = {"rg", "rh", "nobody's", "", " ", "a/b \u00e4\n", LONG_NAME, "rc"};
        of("group_id", groups);
        // Kafka keeps a group that was created by a rejected commit.
        of("OffsetCommit.group_id", "rg", "");
        of("groups", groups);
        of("groups_names", "nobody's", "rg", "", "a/b");
        of("group_ids", groups);
        of("coordinator_keys", groups);
        of("key", groups);
        of("key_type", (byte) 0, (byte) 1, (byte) 7, (byte) -1, (byte) 2);
        of("member_id", recalled("member"), "", "stranger");
        of("OffsetFetch.member_id", null, "", "stranger");
        of("group_instance_id", null, "i", "j", "");
        of("instance_id", null, "i", "j", "");
        of("generation_id", recalled("generation"), -1, 0, 77);
        of("generation_id_or_member_epoch", recalled("generation"), -1, 0, 77);
        of("member_epoch", -1, 0, -2, 77);
        of("ConsumerGroupHeartbeat.group_id", "rc", "rg", "", " ", LONG_NAME);
        of("ConsumerGroupHeartbeat.member_id", "m", "", "stranger");
        of("ConsumerGroupHeartbeat.member_epoch", 0, 1, -1, -2, -3, 77);
        of("ConsumerGroupHeartbeat.rack_id", null, "", "r");
        of("ConsumerGroupHeartbeat.rebalance_timeout_ms", 60_000, -1, 0);
        of("subscribed_topic_names", "t1", "nobody", "");
        of("subscribed_topic_regex", null, "t.*", "", "[");
        of("server_assignor", null, "uniform", "none", "");
        of("session_timeout_ms", 300_000, 10, 100_000_000, -1);
        of("rebalance_timeout_ms", 200, -1, 0);
        of("protocol_type", "consumer", "connect", "");
        of("SyncGroup.protocol_type", "consumer", "connect", "", null);
        of("protocol_name", "range", "other", "", null);
        of("protocols.name", "range", "other", "");
        of("metadata", ByteBuffer.wrap(new byte[] {0, 0, 0, 0, 0, 0, 0, 0, 0, 0}), ByteBuffer.allocate(0));
        of("assignment", ByteBuffer.wrap(new byte[] {1, 2}), ByteBuffer.allocate(0));
        of("reason", null, "", "because");
        of("states_filter", "Stable", "Empty", "Nonsense", "");
        of("types_filter", "classic", "consumer", "Nonsense", "");
        of("committed_offset", 5L, -1L, -5L);
        of("committed_leader_epoch", -1, 0, 99);
        of("committed_metadata", "note", null, "");
        of("retention_time_ms", -1L, 5L);
        of("commit_timestamp", -1L, 5L);

        // configs
        of("resource_type", (byte) 2, (byte) 32, (byte) 77, (byte) 0);
        of("DescribeConfigs.resource_type", (byte) 2, (byte) 4);
        of("resource_types", (byte) 2, (byte) 32, (byte) 77, (byte) 0);
        of("resource_name", "t1", "nobody", "", "a/b", "__consumer_offsets", "__cluster_metadata", "1");
        of("configuration_keys", "retention.ms", "cleanup.policy", "no.such.setting", "");
        of("configs.name", "retention.ms", "cleanup.policy", "no.such.setting", "segment.bytes");
        of("configs.value", "70000", "delete", null, "", "soon", "1");
        of("config_operation", (byte) 0, (byte) 1, (byte) 2, (byte) 3);

        // controller
        of(
                "CreateTopics.topics.name",
                concat("new", "new2", "a_b", "__share_group_state", "__transaction_state", topics));
        of("num_partitions", -1, 1, 0, -2, 20_000);
        of("replication_factor", (short) -1, (short) 1, (short) 3, (short) 0, (short) -2);
        of("CreatePartitions.topics.name", concat("new", "new2", topics));
        of("count", 5, 4, 0, -1, 1, 3, 20_000);
        of("DeleteTopics.name", null, "new", "new2", "nobody", "", "a/b", "__cluster_metadata");
        of("DeleteTopics.topic_names", "new", "new2", "nobody", "", "a/b", "__cluster_metadata");
        of("DeleteTopics.topic_id", Uuid.ZERO_UUID, new Uuid(1, 2));
        of("election_type", (byte) 0, (byte) 1, (byte) 9);
        of("feature", "transaction.version", "metadata.version", "no.such.feature", "");
        of("max_version_level", (short) 2, (short) 1, (short) 0, (short) -1, (short) 99);
        of("upgrade_type", (byte) 1, (byte) 2, (byte) 3, (byte) 0, (byte) 9);

        // cluster
        of("endpoint_type", (byte) 1, (byte) 2, (byte) 9);
        of("DescribeTopicPartitions.topics.name", "t1", "byhand", "nobody", "a/b");
        of("DescribeTopicPartitions.topic_name", "t1", "byhand", "nobody", "");
        // The offsets of the metadata partition differ.
        of("DescribeQuorum.topic_name", "t1", "nobody", "");
        of("response_partition_limit", 100, 1, 0, -1);

        // transactions
        of("transactional_id", "rt", "ru", "nobody's", "");
        of("InitProducerId.transactional_id", "rt", "ru", "", null);
        of("TxnOffsetCommit.transactional_id", "rt");
        of("transactional_ids", "rt", "ru", "nobody's", "");
        of("transaction_timeout_ms", 60_000, 0, -1, 100_000_000);
        of("producer_id", recalled("producer of rt"), -1L, 77_777L);
        of("producer_epoch", recalled("epoch of rt"), (short) -1, (short) 0, (short) 99);
        of("producer_id_filters", recalled("producer of rt"), -1L, 77_777L);
        of("duration_filter", -1L);
        of("state_filters", "Empty", "Ongoing", "Nonsense", "");
        of("transactional_id_pattern", null, "", "r.*", "[");
        of("coordinator_epoch", 0, -1);
        of("transaction_version", (byte) 0, (byte) 2);
    }

    private RandomValues() {}

    private static void of(String field, Object... values) {
        VALUES.put(field, java.util.Arrays.asList(values));
    }

    private static Object[] concat(Object a, Object b, Object c, Object d, Object e, Object[] rest) {
        return Stream.concat(Stream.of(a, b, c, d, e), Stream.of(rest)).toArray();
    }

    private static Object[] concat(Object a, Object b, Object[] rest) {
        return Stream.concat(Stream.of(a, b), Stream.of(rest)).toArray();
    }

    private static Function<Side, Object> id(String topic) {
        return side -> side.idOf(topic);
    }

    private static Function<Side, Object> recalled(String name) {
        return side -> side.recall(name);
    }

    @SuppressWarnings("unchecked")
    static Object draw(
            ApiMessageType api, short version, String parent, String name, Type type, Random random, Side side) {
        String field = name.replace("v3_and_below_", "");
        Optional<List<Object>> found = Stream.of(
                        api.name + "." + parent + "." + field, api.name + "." + field, parent + "." + field, field)
                .filter(VALUES::containsKey)
                .findFirst()
                .map(VALUES::get);
        if (found.isEmpty() && type == Type.BOOLEAN) {
            return random.nextBoolean();
        }
        List<Object> values = found.orElseThrow(() -> new AssertionError(
                "Expected values for the field " + name + " of " + api.name + ", but there are none"));
        Object value = random.nextInt(100) < VALID_PERCENT ? values.get(0) : values.get(random.nextInt(values.size()));
        if (value instanceof Function<?, ?> ofSide) {
            value = ((Function<Side, Object>) ofSide).apply(side);
        }
        return value == null && !type.isNullable() ? "" : value;
    }
}
