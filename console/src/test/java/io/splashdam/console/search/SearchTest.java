package io.splashdam.console.search;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.splashdam.broker.Broker;
import io.splashdam.broker.Splashdam;
import io.splashdam.broker.cluster.TopicImage;
import io.splashdam.broker.log.directory.LogCorrupter;
import io.splashdam.broker.record.BatchBuilder;
import io.splashdam.broker.record.Compression;
import io.splashdam.console.filter.Filter;
import io.splashdam.console.filter.Format;
import io.splashdam.console.messages.Records;
import io.splashdam.console.read.BrokerTopics;
import io.splashdam.console.read.Gap;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SearchTest {
    private static final List<Integer> PARTITIONS = List.of(0, 1, 2);

    private Splashdam node;
    private final List<Progress> slices = new ArrayList<>();

    @TempDir
    Path directory;

    @BeforeEach
    void open() {
        node = Splashdam.open(directory, Map.of("log.cleaner.backoff.ms", "20"));
        node.client().createTopic("t", 3, Map.of("durability", "os"));
    }

    @AfterEach
    void close() {
        node.close();
    }

    private static Query query(String where) {
        return new Query(new Filter(where, Format.AUTO, Format.AUTO), null, Long.MIN_VALUE, Long.MAX_VALUE, false);
    }

    private Search slice(Query query) {
        TopicImage topic = Broker.of(node).image().topic("t");
        return new Search(topic, new BrokerTopics(Broker.of(node)).open(topic, bytes -> {}), query);
    }

    /** Runs slices of a single window, which is the worst case for the cursor. */
    private List<Search.Match> search(Query query, int limit, Runnable betweenSlices) {
        slices.clear();
        List<Search.Match> found = new ArrayList<>();
        Search search = slice(query);
        search.begin(PARTITIONS);
        while (true) {
            found.addAll(search.run(limit, () -> false));
            Progress progress = search.progress();
            slices.add(progress);
            if (progress.cursor() == null) {
                return found;
            }
            betweenSlices.run();
            search = slice(query);
            search.resume(progress.cursor());
        }
    }

    private long sum(Function<Progress, Long> count) {
        return slices.stream().mapToLong(count::apply).sum();
    }

    private List<Gap> gaps() {
        return slices.stream().flatMap(slice -> slice.gaps().stream()).toList();
    }

    private void append(int partition, int count, long timestampMs, String value) {
        var batch = new BatchBuilder();
        batch.begin(ByteBuffer.allocate(100));
        for (int i = 0; i < count; i++) {
            batch.append(timestampMs, null, value.getBytes(UTF_8));
        }
        Broker.of(node).client().append("t", partition, batch.build());
    }

    @ParameterizedTest(name = "seed {0}")
    @ValueSource(ints = {1, 2, 3})
    void findsWhatWasWrittenWithAnyCompressionAndOrderOfTimestamps(int seed) {
        var random = new Random(seed);
        int rarity = (int) Math.pow(6, seed);
        long[] ends = new long[3];
        long notJson = 0;
        List<Search.Match> expected = new ArrayList<>();
        for (int round = 0; round < 60; round++) {
            int partition = random.nextInt(3);
            var batch = new BatchBuilder().compression(Compression.of(random.nextInt(5)));
            batch.begin(ByteBuffer.allocate(100));
            for (int left = random.nextInt(300); left >= 0; left--, ends[partition]++) {
                long timestampMs = round * 100L + random.nextInt(2_000);
                int n = random.nextInt(rarity);
                batch.append(timestampMs, null, (n == 1 ? "text" : "{\"n\":" + n + "}").getBytes(UTF_8));
                boolean isInTime = timestampMs >= 2_500 && timestampMs <= 6_000;
                notJson += isInTime && n == 1 ? 1 : 0;
                if (isInTime && n == 0) {
                    expected.add(0, new Search.Match(partition, ends[partition]));
                }
            }
            Broker.of(node).client().append("t", partition, batch.build());
        }
        expected.sort(Comparator.comparing(Search.Match::partition));

        for (int limit : new int[] {0, 3, 100}) {
            List<Search.Match> found =
                    search(new Query(query("value.n = 0").filter(), null, 2_500, 6_000, false), limit, () -> {});

            found.sort(Comparator.comparing(Search.Match::partition));
            assertThat(found).isEqualTo(limit == 0 ? List.of() : expected);
            assertThat(sum(Progress::matches)).isEqualTo(expected.size());
            assertThat(sum(slice -> slice.histogram().counts().stream().reduce(0L, Long::sum)))
                    .isEqualTo(expected.size());
            assertThat(sum(Progress::notJson)).isEqualTo(notJson);
        }
    }

    @Test
    void partitionsAreMergedByTime() {
        List<Search.Match> newestFirst = new ArrayList<>();
        for (int i = 0; i < 30; i++) {
            append(i % 3, 99, i, "hay");
            append(i % 3, 1, i, "needle");
            newestFirst.add(0, new Search.Match(i % 3, i / 3 * 100 + 99));
        }

        assertThat(search(query("needle"), 7, () -> {})).isEqualTo(newestFirst);
        assertThat(sum(Progress::searched)).isEqualTo(3_000);
    }

    @Test
    void largeRecordsBehindSmallOnesAreCountedOnce() {
        for (int i = 0; i < 8; i++) {
            append(0, 1, 0, "x".repeat(900_000));
        }
        append(0, 1_000, 0, "x");

        search(query("x"), 0, () -> {});

        assertThat(sum(Progress::matches)).isEqualTo(1_008);
    }

    @Test
    void recordsThatAreDeletedDuringTheSearchAreReported() {
        append(0, 1_000, 0, "x");

        search(
                query("x"),
                0,
                () -> Broker.of(node).client().deleteRecordsBefore("t", 0, 300).join());

        assertThat(sum(Progress::matches)).isEqualTo(700);
        assertThat(gaps()).containsExactly(new Gap(0, 0, 300, Gap.DELETED));
    }

    @Test
    void aDamagedBatchIsReportedAndTheRestIsSearched() throws IOException {
        for (int i = 0; i < 100; i++) {
            append(0, 10, 0, "x".repeat(1_000));
        }
        for (Path segment : LogCorrupter.files(directory, ".log")) {
            try (var file = new RandomAccessFile(segment.toFile(), "rw")) {
                if (segment.toString().contains("t-0")) {
                    file.seek(500_000);
                    file.write('y');
                }
            }
        }

        search(query("x"), 100, () -> {});

        long skipped = gaps().stream().mapToLong(gap -> gap.to() - gap.from()).sum();
        assertThat(skipped).isBetween(10L, 20L);
        assertThat(sum(Progress::matches)).isEqualTo(1_000 - skipped);
    }

    @Test
    void theGapsOfCompactionAreCrossed() {
        node.client().deleteTopic("t");
        node.client()
                .createTopic(
                        "t", 3, Map.of("durability", "os", "cleanup.policy", "compact", "segment.bytes", "1048576"));
        Records.append(node, "t", 0, "first", "needle");
        for (int i = 0; i < 1_100; i++) {
            Records.append(node, "t", 0, "same", "x".repeat(1_000));
        }
        await().atMost(Duration.ofMinutes(1))
                .until(() -> Records.read(node, "t", 0).size() < 200);

        assertThat(search(query("needle"), 100, () -> {})).containsExactly(new Search.Match(0, 0));
        assertThat(sum(Progress::searched)).isEqualTo(Records.read(node, "t", 0).size());
        assertThat(gaps()).isEmpty();
    }

    @Test
    void aTailReturnsEachRecordOnce() {
        append(0, 5, 0, "x");
        String after = slice(query("")).follow(PARTITIONS, "");
        append(0, 1, 1, "x");

        Search next = slice(query(""));
        next.follow(PARTITIONS, after);

        assertThat(next.run(100, () -> true)).containsExactly(new Search.Match(0, 5));
    }
}
