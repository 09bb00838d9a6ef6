package io.splashdam.streams.engine.task;

import io.splashdam.streams.engine.operator.Field;
import io.splashdam.streams.engine.operator.Row;
import io.splashdam.streams.engine.serde.Codec;
import org.jspecify.annotations.Nullable;

/**
 * Passes a record to the only task behind an exchange in memory as it is: its key and value stay the objects or bytes that they are,
 * and nothing is hashed or copied (docs/internals/design/exchange.md). Owned by the task's thread.
 */
final class ExchangeCall {
    private static final Field UNREAD = Field.of(new byte[0], OmittedValueSerde.INSTANCE);

    private final LocalExchange exchange;
    private final Side keys;

    /** Null if no operator reads the values. */
    private final @Nullable Side values;

    private final @Nullable ChangeCodec changes;

    ExchangeCall(LocalExchange exchange, RecordFormat format) {
        this.exchange = exchange;
        this.changes = format.changes();
        this.keys = new Side(format.key());
        this.values = format.hasValues() ? new Side(format.value()) : null;
    }

    /** Returns false, and does nothing, if the record has to be serialized or to wait. */
    boolean pass(Row in) {
        LocalPartition target = exchange.calledPartition();
        if (target == null) {
            return false;
        }
        Field key = keys.passed(in.key());
        Field value = passedValue(in);
        if (key == null || value == null) {
            return false;
        }
        exchange.call(target, in, key, value, true);
        return true;
    }

    private @Nullable Field passedValue(Row in) {
        if (changes != null) {
            ChangeCodec.Change kept = ChangeCodec.isChange(in) ? changes.kept(in) : null;
            return kept == null ? null : Field.of(kept);
        }
        return values != null ? values.passed(in.value()) : in.value().isNull() ? Field.NULL : UNREAD;
    }

    /** Examines the keys or the values. */
    private static final class Side {
        private final Codec<?> codec;
        private boolean hasObject;

        /** The class of the first object, if no object of it needs a test. */
        private @Nullable Class<?> keptClass;

        Side(Codec<?> codec) {
            this.codec = codec;
        }

        /** Returns a field whose bytes and object are those that a reader would get. Null if only serializing can tell. */
        @Nullable
        Field passed(Field field) {
            if (field.isNull()) {
                return Field.NULL;
            }
            Object object = field.object();
            boolean isKept = object != null && (object.getClass() == keptClass || canKeep(object));
            if (field.hasBytes(codec)) {
                return isKept || object == null ? field : Field.of(field.bytes(), field.at(), field.length(), codec);
            }
            return !isKept ? null : field.length() < 0 ? field : Field.of(object);
        }

        private boolean canKeep(Object object) {
            if (!hasObject) {
                hasObject = true;
                keptClass = codec.canKeepAll(object.getClass()) ? object.getClass() : null;
            }
            return codec.canKeep(object);
        }
    }
}
