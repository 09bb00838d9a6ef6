package io.splashdam.tests.kafka.differential;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.common.message.ApiMessageType;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.types.BoundField;
import org.apache.kafka.common.protocol.types.Schema;
import org.apache.kafka.common.protocol.types.Struct;
import org.apache.kafka.common.protocol.types.TaggedFields;
import org.apache.kafka.common.protocol.types.Type;

/**
 * Builds a request of any API from the schema of its message. Each field gets one of the {@link RandomValues} of its name, mostly a valid
 * one, so that many requests break one rule and some break several at once. The same seed gives the same request.
 */
final class RandomRequest {
    private static final int EMPTY_PERCENT = 6;
    private static final int NULL_PERCENT = 6;
    private static final int TWO_PERCENT = 18;

    /**
     * APIs whose requests must not contain duplicates. Kafka ignores one of two equal batches (Produce) or partitions
     * (Fetch, DeleteRecords), or does not respond at all (AlterConfigs, JoinGroup). Splashdam handles each entry. The
     * same APIs differ for topics without partitions.
     */
    private static final Set<ApiMessageType> WITHOUT_DUPLICATES = EnumSet.of(
            ApiMessageType.PRODUCE,
            ApiMessageType.FETCH,
            ApiMessageType.DELETE_RECORDS,
            ApiMessageType.DESCRIBE_LOG_DIRS,
            ApiMessageType.CONSUMER_GROUP_HEARTBEAT,
            ApiMessageType.JOIN_GROUP,
            ApiMessageType.ADD_PARTITIONS_TO_TXN,
            ApiMessageType.TXN_OFFSET_COMMIT,
            ApiMessageType.OFFSET_COMMIT,
            ApiMessageType.OFFSET_FETCH,
            ApiMessageType.OFFSET_DELETE,
            ApiMessageType.UPDATE_FEATURES,
            ApiMessageType.ALTER_CONFIGS);

    /**
     * APIs whose lists must not be empty. Otherwise Kafka does not respond to AddPartitionsToTxn, and returns the
     * resources of ListConfigResources in any order.
     */
    private static final Set<ApiMessageType> WITH_ELEMENTS =
            EnumSet.of(ApiMessageType.ADD_PARTITIONS_TO_TXN, ApiMessageType.LIST_CONFIG_RESOURCES);

    private final ApiMessageType api;
    private final short version;
    private final Side side;
    private final Random random;

    private RandomRequest(ApiMessageType api, short version, Side side, Random random) {
        this.api = api;
        this.version = version;
        this.side = side;
        this.random = random;
    }

    /**
     * Returns a random request.
     *
     * @param side provides the ids that values refer to
     */
    static ApiMessage of(ApiMessageType api, short version, long seed, Side side) {
        RandomRequest request = new RandomRequest(api, version, side, new Random(seed));
        Schema schema = api.requestSchemas()[version];
        Struct struct = request.struct(schema, "");
        ByteBuffer bytes = ByteBuffer.allocate(schema.sizeOf(struct));
        schema.write(bytes, struct);
        ApiMessage message = api.newRequest();
        message.read(new ByteBufferAccessor(bytes.flip()), version);
        return message;
    }

    private Struct struct(Schema schema, String parent) {
        Struct struct = new Struct(schema);
        for (BoundField field : schema.fields()) {
            struct.set(field, value(field.def.type, parent, field.def.name));
        }
        return struct;
    }

    private Object value(Type type, String parent, String name) {
        if (type instanceof TaggedFields) {
            return new TreeMap<Integer, Object>();
        } else if (type instanceof Schema schema) {
            return type.isNullable() && random.nextBoolean() ? null : struct(schema, name);
        } else if (type.arrayElementType().isPresent()) {
            return list(type, parent, name);
        }
        return RandomValues.draw(api, version, parent, name, type, random, side);
    }

    private Object[] list(Type type, String parent, String name) {
        int roll = random.nextInt(100);
        if (type.isNullable() && roll < NULL_PERCENT) {
            return null;
        }
        int count = roll >= 100 - EMPTY_PERCENT ? 0 : roll >= 100 - EMPTY_PERCENT - TWO_PERCENT ? 2 : 1;
        boolean isNeeded = parent.isEmpty() ? WITH_ELEMENTS.contains(api) : WITHOUT_DUPLICATES.contains(api);
        if (count == 0 && isNeeded) {
            count = 1;
        }
        if (api == ApiMessageType.FETCH && name.equals("partitions")) {
            // Kafka returns rejected partitions before the others of their topic.
            count = Math.min(1, count);
        }
        List<Object> elements = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            Object element = value(type.arrayElementType().orElseThrow(), parent, name);
            if (!WITHOUT_DUPLICATES.contains(api) || elements.stream().noneMatch(each -> isSame(each, element))) {
                elements.add(element);
            }
        }
        return elements.toArray();
    }

    /** Returns whether two elements of a list have the same key, which is their first field. */
    private static boolean isSame(Object one, Object other) {
        return one instanceof Struct a && other instanceof Struct b
                ? a.get(a.schema().fields()[0]).equals(b.get(b.schema().fields()[0]))
                : one.equals(other);
    }
}
