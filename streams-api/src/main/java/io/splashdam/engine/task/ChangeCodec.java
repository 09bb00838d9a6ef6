package io.splashdam.engine.task;

import io.splashdam.engine.operator.Column;
import io.splashdam.engine.operator.RecordBatch;
import io.splashdam.engine.serde.Codec;
import io.splashdam.state.ByteSink;

/**
 * Reads and writes the changes of a table as values of a repartition topic. Kafka Streams has two formats. Both
 * are read. The second is written, because changes that are not the latest of their key never reach the topic.
 *
 * <pre>
 *   old │ latest │ 3        new │ latest │ 4        varint of new's bytes │ new │ old │ latest │ 5
 *   old │ 0                 new │ 1                 varint of new's bytes │ new │ old │ 2
 * </pre>
 *
 * <p>Owned by one operator or task.
 */
final class ChangeCodec {
    private static final int ONLY_OLD = 0;
    private static final int ONLY_NEW = 1;
    private static final int BOTH = 2;
    private static final int FIRST_WITH_LATEST = 3;

    private final ByteSink part = new ByteSink(256);
    private final RecordBatch decoded = new RecordBatch();

    /** Returns true if the row has an old or a new value. */
    static boolean isChange(RecordBatch in, int row) {
        Column old = in.oldValues();
        return !in.values().isNull(row) || old != null && !old.isNull(row);
    }

    void encode(RecordBatch in, int row, Codec<?> serde, ByteSink into) {
        Column old = in.oldValues();
        boolean hasOld = old != null && !old.isNull(row);
        boolean hasNew = !in.values().isNull(row);
        if (hasNew) {
            part.clear();
            in.values().serialize(row, serde, part);
            if (hasOld) {
                // The format uses a signed varint, which is zigzag-encoded.
                into.writeUnsignedVarint(part.size() << 1);
            }
            into.write(part.array(), 0, part.size());
        }
        if (old != null && hasOld) {
            old.serialize(row, serde, into);
        }
        into.writeByte(!hasNew ? ONLY_OLD : hasOld ? BOTH : ONLY_NEW);
    }

    /** Decodes a batch to rows with their old and new values. The result is valid until the next call. */
    RecordBatch decode(RecordBatch in, Codec<?> keySerde, Codec<?> valueSerde) {
        decoded.clear();
        decoded.keys().borrow(in.keys());
        decoded.keys().serde(keySerde);
        decoded.values().serde(valueSerde);
        Column old = decoded.beginOldValues();
        old.serde(valueSerde);
        for (int row = 0; row < in.count(); row++) {
            if (in.values().isNull(row)) {
                // A change always has a value. Records without one were written by someone else.
                continue;
            }
            decoded.keys().addRow(in.keys(), row);
            decode(in.values().bytes(), in.values().at(row), in.values().length(row), old, decoded.values());
            decoded.endRowLike(in, row);
        }
        return decoded;
    }

    private static void decode(byte[] bytes, int at, int length, Column old, Column now) {
        int kind = bytes[at + length - 1];
        int end = at + length - (kind >= FIRST_WITH_LATEST ? 2 : 1);
        switch (kind % 3) {
            case 0 -> {
                old.addBytes(bytes, at, end - at);
                now.addNull();
            }
            case 1 -> {
                old.addNull();
                now.addBytes(bytes, at, end - at);
            }
            default -> {
                int from = at;
                int count = 0;
                for (int shift = 0; ; shift += 7) {
                    byte next = bytes[from++];
                    count |= (next & 0x7f) << shift;
                    if (next >= 0) {
                        break;
                    }
                }
                int newBytes = count >>> 1;
                now.addBytes(bytes, from, newBytes);
                old.addBytes(bytes, from + newBytes, end - from - newBytes);
            }
        }
    }
}
