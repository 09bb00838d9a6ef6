package io.splashdam.app.records;

import io.splashdam.shell.Notation;
import java.io.IOException;
import java.io.OutputStream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.jspecify.annotations.Nullable;

/**
 * Converts keys and values to their text format before another format prints them. The record keeps the sizes of the
 * original bytes.
 */
record ConvertingFormat(Notation key, Notation value, PrintFormat format) implements PrintFormat {
    @Override
    public void write(ConsumerRecord<byte[], byte[]> record, OutputStream out) throws IOException {
        format.write(
                new ConsumerRecord<>(
                        record.topic(),
                        record.partition(),
                        record.offset(),
                        record.timestamp(),
                        record.timestampType(),
                        record.serializedKeySize(),
                        record.serializedValueSize(),
                        print(key, record.key()),
                        print(value, record.value()),
                        record.headers(),
                        record.leaderEpoch()),
                out);
    }

    private static byte @Nullable [] print(Notation notation, byte @Nullable [] bytes) {
        return bytes == null ? null : notation.print(bytes);
    }
}
