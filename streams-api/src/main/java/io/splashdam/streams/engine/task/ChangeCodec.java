package io.splashdam.streams.engine.task;

import io.splashdam.state.ByteSink;
import io.splashdam.streams.engine.operator.Field;
import io.splashdam.streams.engine.operator.Row;
import io.splashdam.streams.engine.serde.Codec;
import java.util.Objects;

/**
 * Reads and writes the changes of a table as values of a repartition topic. Kafka Streams has two formats. Both
 * are read. The second is written, because changes that are not the latest of their key never reach the topic.
 *
 * <pre>
 *   old │ latest │ 3        new │ latest │ 4        varint of new's bytes │ new │ old │ latest │ 5
 *   old │ 0                 new │ 1                 varint of new's bytes │ new │ old │ 2
 * </pre>
 *
 * <p>Owned by one sink.
 */
final class ChangeCodec {
    private static final int ONLY_OLD = 0;
    private static final int ONLY_NEW = 1;
    private static final int BOTH = 2;
    private static final int FIRST_WITH_LATEST = 3;

    private final ByteSink scratch = new ByteSink(256);

    /** Returns true if the row has an old or a new value. */
    static boolean isChange(Row in) {
        return !in.value().isNull() || (in.oldValue() != null && !in.oldValue().isNull());
    }

    void encode(Row in, Codec<?> serde, ByteSink into) {
        Field old = Objects.requireNonNullElse(in.oldValue(), Field.NULL);
        boolean hasOld = !old.isNull();
        boolean hasNew = !in.value().isNull();
        if (hasNew) {
            scratch.clear();
            in.value().serialize(serde, scratch);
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
    static Row decode(Row in, Codec<?> serde) {
        byte[] bytes = in.value().bytes();
        int at = in.value().at();
        int kind = bytes[at + in.value().length() - 1];
        int end = at + in.value().length() - (kind >= FIRST_WITH_LATEST ? 2 : 1);
        if (kind % FIRST_WITH_LATEST != BOTH) {
            Field only = Field.of(bytes, at, end - at, serde);
            return kind % FIRST_WITH_LATEST == ONLY_OLD
                    ? in.withChange(Field.NULL, only)
                    : in.withChange(only, Field.NULL);
        }
        int zigzag = 0;
        for (int shift = 0; shift == 0 || bytes[at - 1] < 0; shift += 7) {
            zigzag |= (bytes[at++] & 0x7f) << shift;
        }
        int newBytes = zigzag >>> 1;
        return in.withChange(
                Field.of(bytes, at, newBytes, serde), Field.of(bytes, at + newBytes, end - at - newBytes, serde));
    }
}
