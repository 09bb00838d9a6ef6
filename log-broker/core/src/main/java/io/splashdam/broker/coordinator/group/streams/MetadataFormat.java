package io.splashdam.broker.coordinator.group.streams;

import io.splashdam.broker.coordinator.SchemaReader;
import io.splashdam.broker.coordinator.SchemaWriter;
import io.splashdam.broker.coordinator.group.consumer.EpochGroup;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Reads and writes the fields of Kafka's StreamsGroupMetadataValue and StreamsGroupMemberMetadataValue. */
final class MetadataFormat {
    private static final int VALIDATED_EPOCH_TAG = 0;
    private static final int CONFIGS_TAG = 1;
    private static final int STORED_EPOCH_TAG = 2;
    private static final int FAILED_EPOCH_TAG = 3;
    private static final int NULL_STRUCTURE = -1;
    private static final int PRESENT_STRUCTURE = 1;

    private MetadataFormat() {}

    static SchemaWriter write(SchemaWriter out, GroupMetadata group) {
        SortedMap<Integer, SchemaWriter> tags = new TreeMap<>();
        putEpoch(tags, VALIDATED_EPOCH_TAG, group.validatedTopologyEpoch());
        tags.put(CONFIGS_TAG, writePairs(new SchemaWriter(), group.assignmentConfigs()));
        putEpoch(tags, STORED_EPOCH_TAG, group.storedDescriptionEpoch());
        putEpoch(tags, FAILED_EPOCH_TAG, group.failedDescriptionEpoch());
        return out.int32(group.epoch()).int64(group.metadataHash()).tags(tags);
    }

    private static void putEpoch(Map<Integer, SchemaWriter> tags, int tag, int epoch) {
        if (epoch != EpochGroup.NO_EPOCH) {
            tags.put(tag, new SchemaWriter().int32(epoch));
        }
    }

    static GroupMetadata readGroup(SchemaReader in) {
        int epoch = in.int32();
        long metadataHash = in.int64();
        Map<Integer, SchemaReader> tags = in.tags();
        SchemaReader configs = tags.get(CONFIGS_TAG);
        return new GroupMetadata(
                epoch,
                metadataHash,
                readEpoch(tags.get(VALIDATED_EPOCH_TAG)),
                configs == null || configs.isAtNull() ? Map.of() : readPairs(configs),
                readEpoch(tags.get(STORED_EPOCH_TAG)),
                readEpoch(tags.get(FAILED_EPOCH_TAG)));
    }

    private static int readEpoch(@Nullable SchemaReader field) {
        return field == null ? EpochGroup.NO_EPOCH : field.int32();
    }

    static SchemaWriter write(SchemaWriter out, MemberMetadata member) {
        out.compactNullableString(member.instanceId())
                .compactNullableString(member.rackId())
                .compactString(member.clientId())
                .compactString(member.clientHost())
                .int32(member.rebalanceTimeoutMs())
                .int32(member.topologyEpoch())
                .compactString(member.processId());
        UserEndpoint endpoint = member.endpoint();
        if (endpoint == null) {
            out.int8(NULL_STRUCTURE);
        } else {
            out.int8(PRESENT_STRUCTURE)
                    .compactString(endpoint.host())
                    .int16(endpoint.port())
                    .noTags();
        }
        return writePairs(out, member.clientTags()).noTags();
    }

    static MemberMetadata readMember(SchemaReader in) {
        return new MemberMetadata(
                in.nullableString(),
                in.nullableString(),
                in.string(),
                in.string(),
                in.int32(),
                in.int32(),
                in.string(),
                readEndpoint(in),
                new TreeMap<>(readPairs(in)));
    }

    private static @Nullable UserEndpoint readEndpoint(SchemaReader in) {
        if (in.int8() < 0) {
            return null;
        }
        UserEndpoint endpoint = new UserEndpoint(in.string(), Short.toUnsignedInt(in.int16()));
        in.skipTags();
        return endpoint;
    }

    static SchemaWriter writePairs(SchemaWriter out, Map<String, String> pairs) {
        return out.compactArray(
                pairs.entrySet(),
                pair -> out.compactString(pair.getKey())
                        .compactString(pair.getValue())
                        .noTags());
    }

    /** Preserves the order, because Kafka compares the configs of a topology as a list. */
    static Map<String, String> readPairs(SchemaReader in) {
        Map<String, String> pairs = new LinkedHashMap<>();
        in.structures(() -> Map.entry(in.string(), in.string()))
                .forEach(pair -> pairs.put(pair.getKey(), pair.getValue()));
        return pairs;
    }
}
