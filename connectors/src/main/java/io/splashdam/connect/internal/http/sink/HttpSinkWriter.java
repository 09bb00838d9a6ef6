package io.splashdam.connect.internal.http.sink;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.connect.internal.http.sink.HttpSinkOptions.Format;
import io.splashdam.connect.internal.http.sink.RequestSender.Response;
import io.splashdam.pipeline.connector.RejectedRecords;
import io.splashdam.pipeline.connector.RetriableFailure;
import io.splashdam.pipeline.connector.Sink;
import io.splashdam.pipeline.connector.SinkRecord;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Sends records in order, one request at a time. If the server rejects a request because of its content or size, the
 * sink divides it in halves until each rejected record has been sent alone.
 *
 * <p>After a temporary failure, writing continues at the first record of each partition that was not written. Records
 * that were written after it are sent again, in order, so that the last record of each key is always written last.
 */
public final class HttpSinkWriter implements Sink {
    private final HttpSinkOptions sink;
    private final @Nullable BulkOperations bulk;
    private final RequestSender requestSender;

    public HttpSinkWriter(HttpSinkOptions sink) {
        this.sink = sink;
        this.bulk = sink.bulk();
        this.requestSender = new RequestSender(sink.target(), sink.clock());
    }

    /** The records of one {@link #write} that were written or rejected so far. */
    private record WriteProgress(Set<SinkRecord> written, Map<SinkRecord, String> rejected) {
        WriteProgress() {
            this(Collections.newSetFromMap(new IdentityHashMap<>()), new IdentityHashMap<>());
        }

        /** Returns the offset of the next record to write, by partition: all records before it were written. */
        Map<TopicPartition, Long> nextOffsets(List<SinkRecord> records) {
            Map<TopicPartition, Long> next = new HashMap<>();
            Set<TopicPartition> stopped = new HashSet<>();
            for (SinkRecord record : records) {
                if (!written.contains(record)) {
                    stopped.add(record.partition());
                } else if (!stopped.contains(record.partition())) {
                    next.put(record.partition(), record.offset() + 1);
                }
            }
            return next;
        }
    }

    @Override
    public void write(List<SinkRecord> records, Map<TopicPartition, Long> nextOffsets)
            throws IOException, RejectedRecords {
        WriteProgress progress = new WriteProgress();
        for (SinkRecord record : records) {
            String fault = rejectionReason(record);
            if (fault != null) {
                progress.rejected().put(record, fault);
            } else if (bulk != null && bulk.isSkipped(record)) {
                progress.written().add(record);
            }
        }
        if (progress.rejected().isEmpty()) {
            try {
                postAll(records, progress);
            } catch (RetriableFailure e) {
                if (progress.rejected().isEmpty()) {
                    throw e.withWrittenOffsets(progress.nextOffsets(records));
                }
            }
        }
        if (!progress.rejected().isEmpty()) {
            // The caller then passes the other records again.
            throw new RejectedRecords(progress.rejected());
        }
    }

    private @Nullable String rejectionReason(SinkRecord record) {
        if (bulk != null) {
            return bulk.rejectionReason(record);
        }
        byte[] value = record.value();
        if (value != null && sink.format() == Format.LINES && Text.contains(JsonTrees.oneLine(value), '\n')) {
            return "has a line feed and is not JSON, so it would arrive as several records; use format=single";
        }
        return value == null ? "has no value to send" : null;
    }

    private void postAll(List<SinkRecord> records, WriteProgress progress) throws IOException {
        List<SinkRecord> toPost = records.stream()
                .filter(record -> !progress.written().contains(record))
                .toList();
        if (sink.format() == Format.SINGLE) {
            for (SinkRecord record : toPost) {
                post(List.of(record), progress);
            }
        } else if (!toPost.isEmpty()) {
            post(toPost, progress);
        }
    }

    private void post(List<SinkRecord> records, WriteProgress progress) throws IOException {
        byte[] body = body(records);
        int maxResponseBytes =
                bulk == null ? RequestSender.SHOWN_RESPONSE_BYTES : BulkResponse.maxBytes(records.size(), body.length);
        Response response = requestSender.post(body, headers(records), maxResponseBytes);
        if (response.isAccepted() && bulk != null) {
            read(bulk, records, response, progress);
        } else if (response.isAccepted()) {
            progress.written().addAll(records);
        } else if (records.size() == 1) {
            progress.rejected().put(records.get(0), response.description());
        } else {
            int half = records.size() / 2;
            post(records.subList(0, half), progress);
            post(records.subList(half, records.size()), progress);
        }
    }

    private void read(BulkOperations index, List<SinkRecord> records, Response response, WriteProgress progress)
            throws IOException {
        List<BulkResponse.Item> items =
                BulkResponse.read(records.stream().map(index::operation).toList(), response.body());
        if (items == null) {
            throw new RetriableFailure(
                    response.description() + ", which is not the response to a bulk request; check that url is"
                            + " the address"
                            + " of the bulk API, and that no login page or proxy answers instead",
                    null);
        }
        RetriableFailure later = null;
        for (int i = 0; i < items.size(); i++) {
            SinkRecord record = records.get(i);
            String reason = items.get(i).reason();
            String description = sink.target() + ": " + record.id() + ": " + reason;
            switch (items.get(i).outcome()) {
                case WRITTEN -> progress.written().add(record);
                case REJECTED -> progress.rejected().put(record, reason);
                case TRY_LATER -> later = later == null ? new RetriableFailure(description, null) : later;
                case INDEX_ERROR -> throw new IOException(description + "; check the index and the user's permissions");
            }
        }
        if (later != null) {
            throw later;
        }
    }

    private byte[] body(List<SinkRecord> records) {
        ByteArrayOutputStream body = new ByteArrayOutputStream();
        for (SinkRecord record : records) {
            byte[] value = record.value();
            if (bulk != null) {
                bulk.write(record, body);
            } else if (value != null && sink.format() == Format.LINES) {
                body.writeBytes(JsonTrees.oneLine(value));
                body.write('\n');
            } else if (value != null) {
                body.writeBytes(value);
            }
        }
        return body.toByteArray();
    }

    private Map<String, String> headers(List<SinkRecord> records) {
        return sink.format() == Format.SINGLE
                ? Map.of(
                        "Content-Type",
                        "application/json",
                        "Idempotency-Key",
                        records.get(0).id())
                : Map.of("Content-Type", "application/x-ndjson");
    }

    @Override
    public void close() {}
}
