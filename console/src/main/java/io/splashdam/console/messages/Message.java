package io.splashdam.console.messages;

import io.splashdam.broker.record.RecordHeader;
import io.splashdam.broker.record.RecordView;
import io.splashdam.console.filter.Format;
import io.splashdam.console.read.Outcome;
import io.splashdam.console.schemas.Decoder;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Describes one record in detail.
 *
 * @param headerCount may be greater than the number of {@code headers}
 */
record Message(
        int partition,
        long offset,
        long timestampMs,
        int bytes,
        Outcome transaction,
        @Nullable Content key,
        @Nullable Content value,
        List<Header> headers,
        int headerCount) {
    private static final int MAX_CONTENT_BYTES = 256 << 10;
    private static final int MAX_HEADER_BYTES = 16 << 10;
    private static final int MAX_HEADERS = 100;

    /** Many headers are cut earlier, because JSON takes six characters for a control character. */
    private static final int MAX_BYTES_OF_ALL_HEADERS = 128 << 10;

    record Header(String name, @Nullable Content value) {
        static Header of(RecordHeader header, int maxBytes) {
            String name = header.key().length() > maxBytes ? header.key().substring(0, maxBytes) + "…" : header.key();
            byte[] value = header.value();
            var part = new Decoder.Part(value == null ? null : ByteBuffer.wrap(value), Format.AUTO, 0, null);
            return new Header(name, Content.of(part, maxBytes));
        }
    }

    static Message of(int partition, RecordView record, Outcome outcome, Decoder decoder) {
        int texts = 2 * Math.max(1, Math.min(MAX_HEADERS, record.headerCount()));
        int maxHeaderBytes = Math.min(MAX_HEADER_BYTES, MAX_BYTES_OF_ALL_HEADERS / texts);
        return new Message(
                partition,
                record.offset(),
                record.timestampMs(),
                record.sizeBytes(),
                outcome,
                Content.ofKey(decoder.decode(record.key(), true), MAX_CONTENT_BYTES),
                Content.ofValue(record, decoder, MAX_CONTENT_BYTES),
                record.headerCount() > NewRecord.MAX_HEADERS
                        ? List.of()
                        : record.headers().stream()
                                .limit(MAX_HEADERS)
                                .map(header -> Header.of(header, maxHeaderBytes))
                                .toList(),
                record.headerCount());
    }
}
