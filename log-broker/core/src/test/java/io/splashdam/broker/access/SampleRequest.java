package io.splashdam.broker.access;

import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.types.Schema;
import org.apache.kafka.common.protocol.types.Struct;
import org.apache.kafka.common.protocol.types.TaggedFields;
import org.apache.kafka.common.protocol.types.Type;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;

/**
 * Builds a request of any API and version from Kafka's schemas, so that tests of authorization also cover APIs that are added later. Each
 * list has one element. A request changes as little as possible if it is allowed.
 */
public final class SampleRequest {
    /** Sets a field to null. */
    public static final Object NULL = "null";

    private final Map<String, Object> values = new HashMap<>();
    private final ApiKeys api;

    /** Prepares a request that names these resources. */
    public SampleRequest(ApiKeys api, String topic, Uuid topicId, String group, String transactionalId) {
        this.api = api;
        set("name topic topic_name topic_names subscribed_topic_names resource_name resource_name_filter", topic);
        set("topic_id", topicId);
        set("group_id group_ids groups groups_names key coordinator_keys", group);
        set("transactional_id transactional_ids v3_and_below_transactional_id", transactionalId);
        set("replica_id current_leader_epoch last_fetched_epoch session_epoch timestamp acks retention_time_ms", -1);
        set("generation_id_or_member_epoch duration_filter", -1);
        set(
                "timeout_ms session_timeout_ms rebalance_timeout_ms transaction_timeout_ms response_partition_limit",
                10_000);
        set("num_partitions replication_factor endpoint_type mechanism upgrade_type max_bytes partition_max_bytes", 1);
        set("resource_type resource_type_filter count max_version_level match_type", 2);
        set("resource_pattern_type pattern_type_filter operation permission_type", 3);
        set("validate_only include_authorized_operations include_topic_authorized_operations", true);
        set("include_cluster_authorized_operations", true);
        set("producer_id v3_and_below_producer_id", 4711);
        set(
                "configs assignments forgotten_topics_data states_filter types_filter state_filters producer_id_filters",
                List.of());
        set("resource_types upsertions ops", List.of());
        set("principal principal_filter", "User:other").set("host", "*").set("entity_type", "user");
        set("protocol_type protocol_name member_id", "other")
                .set("feature", "transaction.version")
                .set("cursor", NULL);
        set("records", MemoryRecords.withRecords(Compression.NONE, new SimpleRecord(1, new byte[1])));
        switch (api) {
            case PRODUCE -> set("transactional_id", NULL);
            case METADATA, DELETE_TOPICS -> set("topic_id", Uuid.ZERO_UUID);
            case OFFSET_COMMIT -> set("member_id", "");
            case OFFSET_FETCH -> set("member_id", NULL).set("member_epoch", -1);
            case INIT_PRODUCER_ID -> set("producer_id producer_epoch", -1);
            case CREATE_PARTITIONS -> set("assignments", NULL);
            case CONSUMER_GROUP_HEARTBEAT, SHARE_GROUP_HEARTBEAT -> set("member_epoch", 1);
            case STREAMS_GROUP_HEARTBEAT -> set("member_epoch", 1).set("topology user_endpoint", NULL);
            case DESCRIBE_CONFIGS -> set("configuration_keys", "max.message.bytes");
            case DESCRIBE_QUORUM -> set("topic_name", "__cluster_metadata");
            case SASL_HANDSHAKE -> set("mechanism", "PLAIN");
            case API_VERSIONS ->
                set("client_software_name client_software_version", "other").set("node_id", -1);
            default -> {}
        }
    }

    /** Sets all fields with these names, which are separated by spaces. The value of a list is that of its element. */
    public SampleRequest set(String names, Object value) {
        for (String name : names.split(" ", -1)) {
            values.put(name, value);
        }
        return this;
    }

    /** Returns the body of the request. */
    public ByteBuffer encode(int version) {
        Struct body = struct(api.messageType.requestSchemas()[version]);
        ByteBuffer bytes = ByteBuffer.allocate(body.sizeOf());
        body.writeTo(bytes);
        return bytes.flip();
    }

    private Struct struct(Schema schema) {
        Struct struct = new Struct(schema);
        for (var field : schema.fields()) {
            struct.set(field, value(field.def.type, values.get(field.def.name)));
        }
        return struct;
    }

    private Object value(Type type, Object given) {
        if (NULL.equals(given)) {
            return type.isNullable() ? null : value(type, null);
        }
        if (type.isArray()) {
            return given instanceof List<?> list
                    ? list.toArray()
                    : new Object[] {value(type.arrayElementType().orElseThrow(), given)};
        }
        if (type instanceof Schema schema) {
            return struct(schema);
        }
        if (type instanceof TaggedFields) {
            return new TreeMap<>();
        }
        Number number = given instanceof Number known ? known : 0;
        return switch (type.toString().replaceAll("COMPACT_|NULLABLE_", "")) {
            case "INT8" -> number.byteValue();
            case "INT16" -> number.shortValue();
            case "INT32", "UINT16" -> number.intValue();
            case "INT64" -> number.longValue();
            case "FLOAT64" -> number.doubleValue();
            case "BOOLEAN" -> Boolean.TRUE.equals(given);
            case "UUID" -> given == null ? Uuid.ZERO_UUID : given;
            case "BYTES" -> ByteBuffer.allocate(number.intValue());
            case "STRING" -> given == null && !type.isNullable() ? "" : given;
            default -> given;
        };
    }
}
