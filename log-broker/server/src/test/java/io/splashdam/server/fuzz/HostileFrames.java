package io.splashdam.server.fuzz;

import io.splashdam.server.wire.RequestDecoder;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ApiMessageType;
import org.apache.kafka.common.protocol.types.BoundField;
import org.apache.kafka.common.protocol.types.Schema;
import org.apache.kafka.common.protocol.types.TaggedFields;
import org.apache.kafka.common.protocol.types.Type;
import org.apache.kafka.common.utils.internals.ByteUtils;

/** Generates valid requests from an API's schema, in which one array is as long as the limits allow. */
final class HostileFrames {
    static final String TOPIC = "eve-topic";

    /** Stands for the unknown tagged fields of the request, instead of an array. */
    private static final String TAGS = "/_tagged_fields";

    /** A quarter of the default heap, as far as the collector makes it available. */
    private static final long MAX_HEAP_BYTES = 38L << 20;

    /** These arrays get one element. The others are empty, which a joining member requires and which means all configs. */
    private static final List<String> FILLED = List.of(
            "topics", "partitions", "partition_indexes", "partition_data", "protocols", "configs", "source_topics");

    /** Kafka's generated classes refuse more. */
    private static final int MAX_TAGS = 10_000;

    private static final int SAMPLE_COUNT = 64;

    /** What the elements of the long array have in common. */
    enum Style {
        REPEATED(index -> TOPIC),
        DISTINCT(index -> "eve-" + index),
        /** All names have the same hash code. */
        COLLIDING(index -> "eve-"
                + Integer.toBinaryString(index | 1 << 20).replace("0", "Aa").replace("1", "BB")),
        /** The names around the array are long too. */
        LONG_NAMES(index -> ("eve-" + index + "x".repeat(Short.MAX_VALUE)).substring(0, Short.MAX_VALUE)),
        /** The array fills the largest frame, although its request will be refused. */
        OVERSIZED(index -> "");

        private final IntFunction<String> names;

        Style(IntFunction<String> names) {
            this.names = names;
        }
    }

    private final ApiMessageType api;
    private final short version;
    private final Uuid topicId;
    private final boolean isFlexible;

    HostileFrames(ApiMessageType api, int version, Uuid topicId) {
        this.api = api;
        this.version = (short) version;
        this.topicId = topicId;
        isFlexible = api.requestHeaderVersion(this.version) >= 2;
    }

    /** Returns the paths of all arrays, such as {@code /topics/partitions}. */
    List<String> arrays() {
        List<String> paths = new ArrayList<>(isFlexible ? List.of(TAGS) : List.of());
        collect(api.requestSchemas()[version], "", paths);
        return paths;
    }

    private static void collect(Type type, String path, List<String> paths) {
        if (type.isArray()) {
            paths.add(path);
            collect(type.arrayElementType().orElseThrow(), path, paths);
        } else if (type instanceof Schema schema) {
            for (BoundField field : schema.fields()) {
                collect(field.def.type, path + "/" + field.def.name, paths);
            }
        }
    }

    /** Returns the largest request of a style, with its length prefix. */
    byte[] largest(String array, Style style) {
        if (array.equals(TAGS)) {
            return frame(array, style, MAX_TAGS);
        }
        ByteBuffer once = body(array, style, SAMPLE_COUNT);
        ByteBuffer twice = body(array, style, 2 * SAMPLE_COUNT);
        // Numbers in names get longer.
        double bytes = (twice.limit() - once.limit()) / (double) SAMPLE_COUNT + (style == Style.OVERSIZED ? 0.3 : 4);
        double count = (RequestDecoder.MAX_DECODED_BYTES - once.limit()) / bytes;
        if (style != Style.OVERSIZED) {
            double heapBytes = (heapOf(twice) - heapOf(once)) / (double) SAMPLE_COUNT;
            if (api == ApiMessageType.FETCH) {
                // Its decoder counts each topic and each partition.
                heapBytes = (array.endsWith("partitions") ? 1 : 2) * (style == Style.LONG_NAMES ? 32_770 : 256);
            }
            count = Math.min(count, 0.98 * (MAX_HEAP_BYTES - heapOf(once)) / heapBytes);
        }
        return frame(array, style, (int) count);
    }

    private long heapOf(ByteBuffer body) {
        return RequestDecoder.estimateHeap(api.apiKey(), version, body, Long.MAX_VALUE);
    }

    byte[] frame(String array, Style style, int count) {
        return frame(api, version, body(array, style, count));
    }

    static byte[] frame(ApiMessageType api, int version, ByteBuffer body) {
        int tagBytes = api.requestHeaderVersion((short) version) - 1;
        int bytes = 10 + tagBytes + body.remaining();
        return ByteBuffer.allocate(Integer.BYTES + bytes)
                .putInt(bytes)
                .putShort(api.apiKey())
                .putShort((short) version)
                .putInt(0)
                .putShort((short) 0)
                .put(new byte[tagBytes])
                .put(body)
                .array();
    }

    private ByteBuffer body(String array, Style style, int count) {
        var writer = new Writer(array, style, count);
        writer.write(api.requestSchemas()[version], "", "", 0);
        return writer.out.flip();
    }

    /** Writes one request. */
    private final class Writer {
        private final String array;
        private final Style style;
        private final int count;
        private ByteBuffer out = ByteBuffer.allocate(1 << 16);

        Writer(String array, Style style, int count) {
            this.array = array;
            this.style = style;
            this.count = count;
        }

        /** The path is null inside the long array. */
        void write(Type type, String path, String name, int index) {
            if (out.remaining() < 1 << 16) {
                out = ByteBuffer.allocate(out.capacity() * 2).put(out.flip());
            }
            if (type.isArray()) {
                writeArray(type.arrayElementType().orElseThrow(), path, name, index);
            } else if (type instanceof Schema schema) {
                if (schema.getClass() != Schema.class) {
                    // A nullable structure is present.
                    out.put((byte) 1);
                }
                for (BoundField field : schema.fields()) {
                    write(field.def.type, path == null ? null : path + "/" + field.def.name, field.def.name, index);
                }
            } else if (type instanceof TaggedFields) {
                writeTags(array.equals(path) ? count : 0);
            } else {
                writeValue(type, name, index, path == null);
            }
        }

        private void writeArray(Type element, String path, String name, int index) {
            boolean isLong = array.equals(path);
            int length = isLong ? count : path != null && array.startsWith(path + "/") ? 1 : 0;
            if (length == 0 && style != Style.OVERSIZED && FILLED.contains(name)) {
                length = 1;
            }
            if (isFlexible) {
                ByteUtils.writeUnsignedVarint(length + 1, out);
            } else {
                out.putInt(length);
            }
            for (int i = 0; i < length; i++) {
                write(element, isLong ? null : path, name, isLong && style != Style.REPEATED ? i : index);
            }
        }

        private void writeTags(int tags) {
            out = tags == 0
                    ? out
                    : ByteBuffer.allocate(out.capacity() + 5 * tags).put(out.flip());
            ByteUtils.writeUnsignedVarint(tags, out);
            for (int i = 0; i < tags; i++) {
                ByteUtils.writeUnsignedVarint(1_000 + i, out);
                out.put((byte) 0);
            }
        }

        private void writeValue(Type type, String name, int index, boolean isInLongArray) {
            String kind = type.toString();
            if (kind.endsWith("STRING")) {
                String text = isInLongArray || style == Style.LONG_NAMES ? style.names.apply(index) : TOPIC;
                type.write(out, isInLongArray ? text : usualText(name, text));
            } else if (kind.endsWith("BYTES") || kind.endsWith("RECORDS")) {
                (isFlexible ? Type.COMPACT_BYTES : Type.BYTES).write(out, ByteBuffer.allocate(0));
            } else if (type == Type.UUID) {
                type.write(out, index == 0 ? topicId : new Uuid(index, style == Style.COLLIDING ? index : 1));
            } else {
                long number = name.contains("partition") && !name.contains("bytes") ? index : usualNumber(name);
                switch (kind) {
                    case "BOOLEAN" -> out.put((byte) (name.startsWith("include") ? 1 : 0));
                    case "INT8" -> out.put((byte) number);
                    case "INT16", "UINT16" -> out.putShort((short) number);
                    case "INT32" -> out.putInt((int) number);
                    default -> out.putLong(number);
                }
            }
        }

        private String usualText(String name, String text) {
            return switch (name) {
                case "server_assignor" -> "uniform";
                case "member_id" -> api.name.endsWith("GroupHeartbeat") ? text : "";
                case "group_id" ->
                    style == Style.LONG_NAMES ? text : "eve-" + api.apiKey() + "-" + array.length() + style;
                default -> text;
            };
        }

        private long usualNumber(String name) {
            return switch (name) {
                case "resource_type" -> 2;
                case "session_timeout_ms" -> 6_000;
                case "rebalance_timeout_ms", "timeout_ms", "max_wait_ms", "acks" -> 1;
                case "max_bytes", "partition_max_bytes", "response_partition_limit" -> Integer.MAX_VALUE;
                case "replica_id", "current_leader_epoch", "last_fetched_epoch", "generation_id_or_member_epoch" -> -1;
                default -> 0;
            };
        }
    }
}
