package io.splashdam.streams.engine.task;

import io.splashdam.state.ByteSink;
import io.splashdam.streams.engine.operator.Field;
import io.splashdam.streams.engine.operator.Row;
import io.splashdam.streams.engine.serde.Codec;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes the changes of a table as values of a repartition topic. Kafka Streams has two formats. Both
 * are read. The second is written, because changes that are not the latest of their key never reach the topic.
 *
 * <pre>
 *   old │ latest │ 3        new │ latest │ 4        varint of new's bytes │ new │ old │ latest │ 5
 *   old │ 0                 new │ 1                 varint of new's bytes │ new │ old │ 2
 * </pre>
 *
 * <p>Owned by the task's thread.
 */
final class ChangeCodec implements Codec<ChangeCodec.Change> {
    private static final int ONLY_OLD = 0;
    private static final int ONLY_NEW = 1;
    private static final int BOTH = 2;
    private static final int FIRST_WITH_LATEST = 3;

    private final Codec<?> serde;
    private final ByteSink scratch = new ByteSink(256);

    /** Holds the new and the old value. One of them may be null. */
    record Change(Field value, Field old) {
        static Change of(Row in) {
            return new Change(in.value(), Objects.requireNonNullElse(in.oldValue(), Field.NULL));
        }
    }

    ChangeCodec(Codec<?> serde) {
        this.serde = serde;
    }

    /** Returns true if the row has an old or a new value. */
    static boolean isChange(Row in) {
        return !in.value().isNull() || (in.oldValue() != null && !in.oldValue().isNull());
    }

    /** Returns a change that can pass an exchange in memory in place of its bytes, or null if a value has to be serialized. */
    @Nullable
    Change kept(Row in) {
        Change change = Change.of(in);
        return isKept(change.value) && isKept(change.old)
                ? new Change(Field.of(change.value.object()), Field.of(change.old.object()))
                : null;
    }

    private boolean isKept(Field field) {
        Object object = field.object();
        return field.isNull() || (object != null && field.length() < 0 && serde.canKeep(object));
    }

    @Override
    public void serialize(Change change, ByteSink into) {
        Field old = change.old;
        boolean hasOld = !old.isNull();
        boolean hasNew = !change.value.isNull();
        if (hasNew) {
            scratch.clear();
            change.value.serialize(serde, scratch);
            if (hasOld) {
                // The format uses a signed varint, which is zigzag-encoded.
                into.writeUnsignedVarint(scratch.size() << 1);
            }
            into.write(scratch.array(), 0, scratch.size());
        }
        if (hasOld) {
            old.serialize(serde, into);
        }
        into.writeByte(!hasNew ? ONLY_OLD : hasOld ? BOTH : ONLY_NEW);
    }

    /** Returns a record of the topic, which must have a value, as a change with its old and new value. */
    Row decode(Row in) {
        Field raw = in.value();
        Change change = raw.object() instanceof Change kept ? kept : deserialize(raw.bytes(), raw.at(), raw.length());
        return in.withChange(change.value, change.old);
    }

    /** Returns fields that refer to the array. */
    @Override
    public Change deserialize(byte[] bytes, int from, int length) {
        int at = from;
        int kind = bytes[at + length - 1];
        int end = at + length - (kind >= FIRST_WITH_LATEST ? 2 : 1);
        if (kind % FIRST_WITH_LATEST != BOTH) {
            Field only = Field.of(bytes, at, end - at, serde);
            return kind % FIRST_WITH_LATEST == ONLY_OLD ? new Change(Field.NULL, only) : new Change(only, Field.NULL);
        }
        int zigzag = 0;
        for (int shift = 0; shift == 0 || bytes[at - 1] < 0; shift += 7) {
            zigzag |= (bytes[at++] & 0x7f) << shift;
        }
        int newBytes = zigzag >>> 1;
        return new Change(
                Field.of(bytes, at, newBytes, serde), Field.of(bytes, at + newBytes, end - at - newBytes, serde));
    }
}
