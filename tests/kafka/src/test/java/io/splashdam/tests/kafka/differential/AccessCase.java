package io.splashdam.tests.kafka.differential;

import io.splashdam.broker.access.SampleRequest;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;

/** One request of the matrix of authorization. Names begin with {@code open}, which ACLs allow, or with {@code secret}. */
record AccessCase(ApiKeys api, int version, String variant, String topic, String group, String transactionalId) {
    static final List<String> TOPICS = List.of("open", "secret");
    private static final Uuid MISSING_ID = new Uuid(47, 11);

    /** Returns the distinct requests of an API in one version. */
    static Collection<AccessCase> of(ApiKeys api, int version) {
        Map<ApiMessage, AccessCase> distinct = new LinkedHashMap<>();
        for (String variant : variants(api)) {
            for (String names : List.of(
                    "open open open",
                    "secret open open",
                    "open secret open",
                    "open open secret",
                    "open-missing open open",
                    "secret-missing open open")) {
                String[] each = names.split(" ", -1);
                var added = new AccessCase(api, version, variant, each[0], each[1], each[2]);
                if (version >= firstVersion(api, variant)) {
                    distinct.putIfAbsent(added.request(name -> new Uuid(1, name.hashCode())), added);
                }
            }
        }
        return distinct.values();
    }

    private static int firstVersion(ApiKeys api, String variant) {
        return switch (variant) {
            case "by id" -> api == ApiKeys.METADATA ? 12 : 6;
            case "of share partition" -> 6;
            default -> 0;
        };
    }

    private static List<String> variants(ApiKeys api) {
        return switch (api) {
            case PRODUCE -> List.of("", "transactional");
            case FIND_COORDINATOR -> List.of("", "transactional", "of share partition");
            case FETCH -> List.of("", "as replica");
            case METADATA -> List.of("", "all", "by id", "creating");
            case DELETE_TOPICS -> List.of("", "by id");
            case OFFSET_FETCH, DESCRIBE_TOPIC_PARTITIONS, DESCRIBE_SHARE_GROUP_OFFSETS -> List.of("", "all");
            case INIT_PRODUCER_ID -> List.of("", "idempotent");
            case DESCRIBE_CONFIGS, ALTER_CONFIGS, INCREMENTAL_ALTER_CONFIGS -> List.of("", "of group", "of broker");
            default -> List.of("");
        };
    }

    /** Returns whether the request creates its topic if that is allowed. */
    boolean createsTopic() {
        return api == ApiKeys.METADATA && !TOPICS.contains(topic) && (variant.equals("creating") || version < 4);
    }

    AccessCase withTopic(String other) {
        return new AccessCase(api, version, variant, other, group, transactionalId);
    }

    ApiMessage request(Function<String, Uuid> topicIds) {
        Uuid id = TOPICS.contains(topic) ? topicIds.apply(topic) : MISSING_ID;
        var sample = new SampleRequest(api, topic, id, group, transactionalId);
        switch (variant) {
            case "transactional" ->
                sample.set("transactional_id key coordinator_keys", transactionalId)
                        .set("key_type", 1)
                        .set(
                                "records",
                                MemoryRecords.withTransactionalRecords(
                                        Compression.NONE, 4711, (short) 0, 0, new SimpleRecord(1, new byte[1])));
            case "of share partition" ->
                sample.set("coordinator_keys", group + ":" + MISSING_ID + ":0").set("key_type", 2);
            case "as replica" -> sample.set("replica_id", 7);
            case "all" ->
                sample.set("topics", api == ApiKeys.METADATA && version == 0 ? List.of() : SampleRequest.NULL);
            case "by id" -> sample.set("name", SampleRequest.NULL).set("topic_id", id);
            case "creating" -> sample.set("allow_auto_topic_creation", true);
            case "idempotent" -> sample.set("transactional_id", SampleRequest.NULL);
            case "of group" -> sample.set("resource_type", 32).set("resource_name", group);
            case "of broker" -> sample.set("resource_type", 4).set("resource_name", "1");
            default -> {}
        }
        ApiMessage request = api.messageType.newRequest();
        request.read(new ByteBufferAccessor(sample.encode(version)), (short) version);
        if (variant.equals("as replica") && version >= 15) {
            ((FetchRequestData) request).replicaState().setReplicaId(7);
        }
        return request;
    }

    @Override
    public String toString() {
        return (api.name + " " + variant).strip() + " (" + topic + ", " + group + ", " + transactionalId + ")";
    }
}
