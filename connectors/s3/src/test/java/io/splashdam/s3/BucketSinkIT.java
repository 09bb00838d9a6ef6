package io.splashdam.s3;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.broker.process.Soak;
import io.splashdam.broker.storage.BucketLocation;
import io.splashdam.broker.storage.Location;
import io.splashdam.connect.file.FileSink;
import io.splashdam.connect.file.FileSink.Folders;
import io.splashdam.connect.file.FileSink.Format;
import io.splashdam.pipeline.connector.BufferingSink;
import io.splashdam.pipeline.connector.Replacement;
import io.splashdam.pipeline.connector.ReplacingSinkConnector.ReplacingSink;
import io.splashdam.pipeline.connector.Sink;
import io.splashdam.pipeline.connector.SinkConnector.Context;
import io.splashdam.pipeline.connector.SinkRecord;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Ends or freezes a sink at each of its requests. A frozen request reaches the server when the next writer has finished. */
@Timeout(1800)
class BucketSinkIT {
    private static final long DAY_MS = 86_400_000;
    private static final String RESULTS = "[^.].*\\.jsonl";
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);
    private static final Replacement.Request REQUEST =
            new Replacement.Request("p-out", List.of(), List.of("orders"), Map.of());

    private final S3Server server = S3Server.shared();
    private final BucketLocation bucket = server.newBucket();

    enum Fault {
        KILLED,
        FROZEN
    }

    private interface Work {
        void run() throws Exception;
    }

    private static FileSink sink(Location folder) {
        return FileSink.into(folder.toString()).as(Format.JSON).withFolders(Folders.DATE);
    }

    private static Context context(String topicId) {
        return new Context("p-out", List.of(ORDERS), Map.of(), Map.of("orders", topicId));
    }

    /** Writes records, which alternate between two days. */
    private static void write(Sink sink, String field, long from, long end) throws Exception {
        List<SinkRecord> records = LongStream.range(from, end)
                .mapToObj(offset -> new SinkRecord(
                        ORDERS,
                        offset,
                        offset % 2 * DAY_MS,
                        null,
                        line(field, offset).getBytes(UTF_8),
                        List.of()))
                .toList();
        sink.write(records, Map.of(ORDERS, end));
    }

    private static String line(String field, long offset) {
        return "{\"" + field + "\":" + offset + "}";
    }

    private static List<String> lines(String field, long end) {
        return LongStream.range(0, end).mapToObj(offset -> line(field, offset)).toList();
    }

    private static void continueTo(long end, Location folder, String topicId) throws Exception {
        try (Sink sink = sink(folder).open(context(topicId))) {
            write(sink, topicId, sink.positions().orElseThrow().getOrDefault(ORDERS, 0L), end);
        }
    }

    private static void replace(long end, Location folder) throws Exception {
        try (ReplacingSink sink = sink(folder).openReplacement(context("new"), REQUEST, Map.of())) {
            write(sink, "new", 0, end);
            sink.publish(Map.of(ORDERS, end));
        }
        continueTo(end, folder, "new");
    }

    /** Runs the first writer up to a request, and then the second one. Returns false if the first one had fewer requests. */
    private boolean interrupt(Fault fault, int step, Work first, Work second) throws Exception {
        AtomicInteger left = new AtomicInteger(step);
        var frozen = new CompletableFuture<Void>();
        var thawed = new CompletableFuture<Void>();
        server.relay().setGate(request -> {
            if (left.getAndDecrement() > 0) {
                return Relay.Gate.PASS;
            }
            if (fault == Fault.KILLED) {
                return 403;
            }
            frozen.complete(null);
            thawed.join();
            return Relay.Gate.PASS;
        });
        CompletableFuture<Void> ended = CompletableFuture.runAsync(
                () -> {
                    try {
                        first.run();
                    } catch (IOException expected) {
                        // The writer has lost the bucket or its lock.
                    } catch (Exception e) {
                        throw new IllegalStateException(e);
                    }
                },
                task -> new Thread(task).start());
        CompletableFuture.anyOf(frozen, ended).join();
        server.relay().setAvailable(true);
        try {
            second.run();
        } finally {
            thawed.complete(null);
        }
        ended.join();
        return left.get() < 0;
    }

    @ParameterizedTest
    @EnumSource
    @Tag("scaled")
    void eachRecordIsPublishedOnce(Fault fault) throws Exception {
        int stride = Soak.size(100, 0) > 0 ? 1 : 3;
        int interruptions = 0;
        boolean isInterrupted = true;
        for (int step = 0; isInterrupted; step += stride) {
            Location out = bucket.resolve("out" + step);
            Location taken = bucket.resolve("taken" + step);

            isInterrupted = interrupt(
                    fault,
                    step,
                    () -> {
                        try (Sink sink = sink(out).open(context("old"))) {
                            if (sink.positions().orElseThrow().isEmpty()) {
                                write(sink, "old", 0, 4);
                            }
                        }
                    },
                    () -> {
                        continueTo(6, out, "old");
                        for (var file : S3Server.objects(out, RESULTS).entrySet()) {
                            file.getValue().moveTo(taken.resolve(file.getKey()));
                        }
                    });
            interruptions += isInterrupted ? 1 : 0;
            continueTo(7, out, "old");

            List<String> all = new ArrayList<>(S3Server.lines(taken, RESULTS));
            all.addAll(S3Server.lines(out, RESULTS));
            assertThat(all).as("step %d", step).containsExactlyInAnyOrderElementsOf(lines("old", 7));
            assertThat(S3Server.objects(out, ".*\\.new")).as("step %d", step).isEmpty();
        }
        assertThat(interruptions).isPositive();
    }

    @ParameterizedTest
    @EnumSource
    @Tag("scaled")
    void anInterruptedReplacementIsRepeated(Fault fault) throws Exception {
        int stride = Soak.size(100, 0) > 0 ? 1 : 47;
        int interruptions = 0;
        boolean isInterrupted = true;
        for (int step = stride - 1; isInterrupted; step += stride) {
            Location out = bucket.resolve("out" + step);
            out.resolve("notes.jsonl").write("foreign".getBytes(UTF_8));
            continueTo(4, out, "old");

            // The new files have the names of the old ones.
            isInterrupted = interrupt(fault, step, () -> replace(4, out), () -> replace(4, out));
            interruptions += isInterrupted ? 1 : 0;
            continueTo(5, out, "new");

            List<String> expected = new ArrayList<>(lines("new", 5));
            expected.add("foreign");
            assertThat(S3Server.lines(out, RESULTS)).as("step %d", step).containsExactlyInAnyOrderElementsOf(expected);
        }
        assertThat(interruptions).isPositive();
    }

    @Test
    @Tag("soak")
    void aFileThatNeedsSeveralPartsIsPublishedAndReplaced() throws Exception {
        int records = ObjectUpload.PART_BYTES / 10;
        FileSink lines = FileSink.into(bucket.toString()).as(Format.JSON);
        try (Sink sink = lines.open(context("old"))) {
            write(sink, "old", 0, records);
        }
        assertThat(S3Server.lines(bucket, RESULTS).size()).isEqualTo(records);

        replace(2, bucket);

        assertThat(S3Server.lines(bucket, RESULTS)).isEqualTo(lines("new", 2));
        assertThat(S3Server.objects(bucket, ".*\\.(new|old)").keySet())
                .singleElement()
                .asString()
                .startsWith(".replaced-p-out/");
    }

    @Test
    void recordsAreUnsavedUntilTheirFileIsPublished() throws Exception {
        try (var sink = (BufferingSink) sink(bucket).open(context("old"))) {
            server.relay().takeRequests();
            write(sink, "old", 0, 2);
            write(sink, "old", 2, 4);
            assertThat(sink.unsavedOffsets()).isEqualTo(Map.of(ORDERS, 0L));
            assertThat(server.relay().takeRequests()).isEmpty();

            sink.complete(0, true);

            assertThat(sink.unsavedOffsets()).isEmpty();
            assertThat(S3Server.lines(bucket, RESULTS)).containsExactlyInAnyOrderElementsOf(lines("old", 4));
        }
    }
}
