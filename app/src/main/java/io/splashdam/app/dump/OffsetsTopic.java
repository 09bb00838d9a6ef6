package io.splashdam.app.dump;

import io.splashdam.broker.coordinator.SchemaReader;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Decodes records of {@code __consumer_offsets}. The first two bytes of a key contain the type of the record, those of
 * a value its version. Committed offsets and classic groups are decoded completely. Of the records of other groups
 * (KIP-848, share and streams groups), only the key and the first fields of the value are decoded. Stateless.
 */
final class OffsetsTopic {
    private static final int OFFSET_COMMIT = 1;
    private static final int GROUP_METADATA = 2;

    /** The record types whose key consists of the group id. The keys of all other types also contain a member id. */
    private static final Map<Integer, String> OF_GROUP = Map.of(
            3, "consumer group",
            4, "consumer group partitions",
            6, "consumer group target assignment",
            11, "share group",
            12, "share group target assignment",
            15, "share group partition state",
            17, "streams group",
            20, "streams group target assignment",
            23, "streams group topology");

    private static final Map<Integer, String> OF_MEMBER = Map.of(
            5, "consumer group member",
            7, "consumer group member's target assignment",
            8, "consumer group member's assignment",
            10, "share group member",
            13, "share group member's target assignment",
            14, "share group member's assignment",
            16, "consumer group's regular expression",
            19, "streams group member",
            21, "streams group member's target assignment",
            22, "streams group member's assignment");

    private OffsetsTopic() {}

    static void read(byte[] key, byte @Nullable [] value, Map<String, Object> fields) {
        var in = new SchemaReader(key);
        int kind = in.int16();
        if (kind <= OFFSET_COMMIT && kind >= 0) {
            fields.put("kind", "offset");
            fields.put("group", String.valueOf(in.nullableString()));
            fields.put("topic", String.valueOf(in.nullableString()));
            fields.put("partition", in.int32());
            readValue(value, fields, OffsetsTopic::offset);
        } else if (kind == GROUP_METADATA) {
            fields.put("kind", "classic group");
            fields.put("group", String.valueOf(in.nullableString()));
            readValue(value, fields, OffsetsTopic::classicGroup);
        } else if (OF_GROUP.containsKey(kind) || OF_MEMBER.containsKey(kind)) {
            fields.put("kind", OF_GROUP.getOrDefault(kind, OF_MEMBER.getOrDefault(kind, "")));
            fields.put("group", String.valueOf(in.nullableString()));
            if (OF_MEMBER.containsKey(kind)) {
                fields.put(kind == 16 ? "expression" : "member", String.valueOf(in.nullableString()));
            }
            readValue(value, fields, (version, rest, into) -> newGroup(kind, rest, into));
        } else {
            throw new IllegalArgumentException("unknown kind " + kind);
        }
    }

    /** Decodes the part of a value that follows its version. */
    private interface ValueReader {
        void read(int version, SchemaReader in, Map<String, Object> fields);
    }

    private static void readValue(byte @Nullable [] value, Map<String, Object> fields, ValueReader reader) {
        if (value == null) {
            fields.put("deleted", true);
            return;
        }
        var in = new SchemaReader(value);
        int version = in.int16();
        fields.put("version", version);
        reader.read(version, in, fields);
    }

    private static void offset(int version, SchemaReader in, Map<String, Object> fields) {
        if (version > 4) {
            throw new IllegalArgumentException("unknown version " + version);
        }
        fields.put("committed_offset", in.int64());
        if (version >= 3) {
            fields.put("leader_epoch", in.int32());
        }
        if (version >= 4) {
            in.useFlexibleFormat();
        }
        fields.put("metadata", String.valueOf(in.nullableString()));
        fields.put("commit_timestamp", in.int64());
        if (version == 1) {
            fields.put("expire_timestamp", in.int64());
        }
    }

    private static void classicGroup(int version, SchemaReader in, Map<String, Object> fields) {
        if (version > 4) {
            throw new IllegalArgumentException("unknown version " + version);
        }
        if (version >= 4) {
            in.useFlexibleFormat();
        }
        fields.put("protocol_type", String.valueOf(in.nullableString()));
        fields.put("generation", in.int32());
        fields.put("protocol", String.valueOf(in.nullableString()));
        fields.put("leader", String.valueOf(in.nullableString()));
        if (version >= 2) {
            fields.put("state_timestamp", in.int64());
        }
        List<Map<String, Object>> members = in.nullableArray(() -> member(version, in));
        fields.put("members", members);
    }

    private static Map<String, Object> member(int version, SchemaReader in) {
        var member = new LinkedHashMap<String, Object>();
        member.put("member", String.valueOf(in.nullableString()));
        if (version >= 3) {
            member.put("instance", String.valueOf(in.nullableString()));
        }
        member.put("client_id", String.valueOf(in.nullableString()));
        member.put("host", String.valueOf(in.nullableString()));
        if (version >= 1) {
            member.put("rebalance_timeout_ms", in.int32());
        }
        member.put("session_timeout_ms", in.int32());
        in.nullableBytes();
        in.nullableBytes();
        in.skipTags();
        return member;
    }

    /** Decodes the first fields of values of version 0, which are all flexible. */
    private static void newGroup(int kind, SchemaReader in, Map<String, Object> fields) {
        in.useFlexibleFormat();
        switch (kind) {
            case 3, 11, 17 -> fields.put("epoch", in.int32());
            case 6, 12, 20 -> fields.put("assignment_epoch", in.int32());
            case 8, 14, 22 -> {
                fields.put("member_epoch", in.int32());
                fields.put("previous_member_epoch", in.int32());
                fields.put("state", in.int8());
            }
            case 5 -> {
                fields.put("instance", String.valueOf(in.nullableString()));
                fields.put("rack", String.valueOf(in.nullableString()));
                fields.put("client_id", String.valueOf(in.nullableString()));
                fields.put("host", String.valueOf(in.nullableString()));
                fields.put("topics", in.nullableArray(() -> String.valueOf(in.nullableString())));
            }
            case 10 -> {
                fields.put("rack", String.valueOf(in.nullableString()));
                fields.put("client_id", in.string());
                fields.put("host", in.string());
                fields.put("topics", in.strings());
            }
            case 13 ->
                fields.put(
                        "partitions",
                        in.structures(() -> ShareStateTopic.topicId(in.uuid()) + ":" + in.array(in::int32)));
            case 15 -> {
                fields.put("initializing", in.structures(() -> topicName(in) + ":" + in.array(in::int32)));
                fields.put("initialized", in.structures(() -> topicName(in) + ":" + in.array(in::int32)));
                fields.put("deleting", in.structures(() -> topicName(in)));
            }
            default -> {}
        }
    }

    /** Reads the id and the name of a topic, and returns the name. */
    private static String topicName(SchemaReader in) {
        in.uuid();
        return in.string();
    }
}
