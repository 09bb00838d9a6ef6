package io.splashdam.broker.record;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Random;

/** Kinds of damage to the records of a batch whose header and checksum are correct. */
public enum BatchDamage {
    COUNT_TOO_HIGH,
    COUNT_TOO_LOW,
    STREAM_CUT,
    STREAM_RANDOM,
    STREAM_EMPTY,
    OFFSET_DELTAS_OUT_OF_ORDER,
    OFFSET_DELTA_NEGATIVE,
    RECORD_LENGTH_NEGATIVE,
    RECORD_LENGTH_TOO_LARGE,
    RECORD_LENGTH_TOO_SMALL,
    KEY_LENGTH_TOO_LARGE,
    VALUE_LENGTH_TOO_LARGE,
    HEADER_COUNT_NEGATIVE,
    HEADER_COUNT_TOO_LARGE,
    HEADER_KEY_NULL,
    TRAILING_BYTES,
    VARINT_WITHOUT_END;

    private static final int RECORDS = 3;
    private static final int DAMAGED = 1;

    /**
     * Returns a batch of three records at offset 0 with this damage, either in the second record or in the batch as a
     * whole.
     */
    public ByteBuffer batch(Compression compression, long timestampMs) {
        ByteArrayOutputStream plain = new ByteArrayOutputStream();
        for (int index = 0; index < RECORDS; index++) {
            byte[] body = body(index);
            writeVarint(plain, index == DAMAGED ? lengthOf(body) : body.length);
            plain.writeBytes(body);
        }
        if (this == TRAILING_BYTES) {
            plain.writeBytes(new byte[] {1, 2, 3});
        }
        return seal(packed(compression, plain.toByteArray()), compression, timestampMs);
    }

    private int lengthOf(byte[] body) {
        return switch (this) {
            case RECORD_LENGTH_NEGATIVE -> -5;
            case RECORD_LENGTH_TOO_LARGE -> 1_000_000;
            case RECORD_LENGTH_TOO_SMALL -> body.length - 4;
            default -> body.length;
        };
    }

    private byte[] body(int index) {
        boolean isDamaged = index == DAMAGED;
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        body.write(0);
        if (isDamaged && this == VARINT_WITHOUT_END) {
            byte[] endless = new byte[11];
            Arrays.fill(endless, (byte) 0x80);
            body.writeBytes(endless);
        }
        writeVarint(body, 0);
        writeVarint(body, isDamaged ? offsetDelta(index) : index);
        byte[] key = ("key-" + index).getBytes(StandardCharsets.UTF_8);
        byte[] value = "value ".repeat(20).getBytes(StandardCharsets.UTF_8);
        writeVarint(body, isDamaged && this == KEY_LENGTH_TOO_LARGE ? 1_000_000 : key.length);
        body.writeBytes(key);
        writeVarint(body, isDamaged && this == VALUE_LENGTH_TOO_LARGE ? 1_000_000 : value.length);
        body.writeBytes(value);
        writeVarint(body, isDamaged ? headerCount() : 1);
        writeVarint(body, isDamaged && this == HEADER_KEY_NULL ? -1 : 1);
        body.write('h');
        writeVarint(body, -1);
        return body.toByteArray();
    }

    private int offsetDelta(int index) {
        return switch (this) {
            case OFFSET_DELTAS_OUT_OF_ORDER -> 0;
            case OFFSET_DELTA_NEGATIVE -> -7;
            default -> index;
        };
    }

    private int headerCount() {
        return switch (this) {
            case HEADER_COUNT_NEGATIVE -> -1;
            case HEADER_COUNT_TOO_LARGE -> 50;
            default -> 1;
        };
    }

    private byte[] packed(Compression compression, byte[] plain) {
        byte[] whole = plain;
        if (compression != Compression.NONE) {
            BoundedBytes into = new BoundedBytes(1 << 20);
            compression.compress(plain, 0, plain.length, into);
            whole = Arrays.copyOf(into.array(), into.size());
        }
        switch (this) {
            case STREAM_CUT:
                return Arrays.copyOf(whole, whole.length / 2);
            case STREAM_EMPTY:
                return new byte[0];
            case STREAM_RANDOM:
                new Random(1).nextBytes(whole);
                return whole;
            default:
                return whole;
        }
    }

    private ByteBuffer seal(byte[] records, Compression compression, long timestampMs) {
        BatchBuilder builder = new BatchBuilder();
        builder.begin(ByteBuffer.allocate(BatchView.HEADER_BYTES + 64));
        for (int i = 0; i < RECORDS; i++) {
            builder.append(timestampMs, new byte[0], new byte[0]);
        }
        ByteBuffer batch = ByteBuffer.allocate(BatchView.HEADER_BYTES + records.length);
        batch.put(0, builder.build(), 0, BatchView.HEADER_BYTES);
        batch.put(BatchView.HEADER_BYTES, records);
        int count = this == COUNT_TOO_HIGH ? RECORDS + 1 : this == COUNT_TOO_LOW ? RECORDS - 1 : RECORDS;
        batch.putInt(BatchView.COUNT, count).putInt(BatchView.LAST_OFFSET_DELTA, count - 1);
        // Updates the checksum.
        new BatchView().wrap(batch, 0).setCompression(compression, batch.capacity());
        return batch;
    }

    private static void writeVarint(ByteArrayOutputStream out, int value) {
        int rest = (value << 1) ^ (value >> 31);
        while ((rest & ~0x7F) != 0) {
            out.write((rest & 0x7F) | 0x80);
            rest >>>= 7;
        }
        out.write(rest);
    }
}
