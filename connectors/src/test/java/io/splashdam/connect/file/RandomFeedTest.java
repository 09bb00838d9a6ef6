package io.splashdam.connect.file;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.splashdam.broker.process.Soak;
import io.splashdam.connect.CollectingOutput;
import io.splashdam.connect.TestSource;
import io.splashdam.connect.TestSource.Polled;
import io.splashdam.connect.format.JsonLines;
import io.splashdam.pipeline.connector.InputReview;
import io.splashdam.pipeline.connector.SourceRecord;
import io.splashdam.pipeline.internal.index.IndexDirectory;
import io.splashdam.pipeline.internal.index.IndexedHistory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Predicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Writes a nightly export, under one name or under new ones, with random mishaps, kills the source between its commits, and expects each record exactly once.
 * {@code -Dfeed.seed=N} repeats a run.
 */
class RandomFeedTest {
    private static final int RUNS = Soak.size(300, 6);
    private static final int NIGHTS = 30;
    private static final long DAY_MS = 86_400_000;
    private static final Long SEED = Long.getLong("feed.seed");

    enum Style {
        ROLLING,
        NEWEST_FIRST,
        ROLLING_SHUFFLED,
        DAILY,
        ALL_SHUFFLED
    }

    @TempDir
    Path temp;

    @ParameterizedTest
    @EnumSource
    @Tag("scaled")
    void eachRecordArrivesExactlyOnce(Style style) throws IOException {
        long first = SEED == null ? 1 : SEED;
        for (long seed = first; seed < first + (SEED == null ? RUNS : 1); seed++) {
            Nights nights = new Nights(temp.resolve("export-" + seed), style, seed);
            for (int night = 0; night < NIGHTS; night++) {
                nights.next();
            }
        }
    }

    private static final class Nights {
        private final Path folder;
        private final boolean hasNewNames;
        private final IndexDirectory index;
        private final Style style;
        private final Random random;
        private final String name;
        private final boolean hasKey;
        private final List<List<Integer>> days = new ArrayList<>();
        private final Map<Integer, String> lines = new HashMap<>();

        /** The version of each line that the topic must have. */
        private final Map<Integer, String> expected = new HashMap<>();

        private final List<List<String>> exports = new ArrayList<>();
        private final List<SourceRecord> topic = new ArrayList<>();
        private Map<String, String> offsets = Map.of();

        private Path file;
        private int fileCount;

        /** False if the index of the source may be missing, so that it has to read the topic. */
        private boolean hasIndex;

        private boolean hasReturnedLine;

        /** True while the source reads the topic to describe a correction. */
        private boolean isCorrected;

        Nights(Path directory, Style style, long seed) throws IOException {
            this.folder = Files.createDirectories(directory.resolve("in"));
            this.file = folder.resolve("export");
            this.hasNewNames = seed % 3 == 0;
            this.index = new IndexDirectory(directory.resolve("index"));
            this.style = style;
            this.random = new Random(seed * 7919);
            this.name = style + " -Dfeed.seed=" + seed;
            this.hasKey = seed % 2 == 0;
        }

        private TestSource feed() {
            return TestSource.of(DataFiles.feed(folder)
                            .as(new JsonLines(hasKey ? "id" : null))
                            .withClock(() -> Instant.ofEpochMilli(days.size() * DAY_MS)))
                    .withHistory(new Topic())
                    .once();
        }

        private final class Topic implements IndexedHistory {
            @Override
            public void read(long fromMs, Predicate<SourceRecord> receiver) {
                // Until a line returns, the index has only the ids.
                boolean isFirstOverlap =
                        hasReturnedLine && offsets.keySet().stream().noneMatch(key -> key.startsWith("event-repeats:"));
                assertThat(hasIndex && !isCorrected && !isFirstOverlap)
                        .as(name + " reads its topic in night " + days.size())
                        .isFalse();
                topic.stream().takeWhile(receiver).forEach(any -> {});
            }

            @Override
            public IndexDirectory directory() {
                return index;
            }

            @Override
            public String beginning() {
                return "";
            }
        }

        void next() throws IOException {
            days.add(new ArrayList<>());
            for (int i = 3 + random.nextInt(4); i > 0; i--) {
                days.getLast().add(newLine());
            }
            int mishap = days.size() < 3 ? -1 : random.nextInt(12);
            boolean overlaps = style != Style.DAILY;
            List<Integer> yesterday = days.get(Math.max(0, days.size() - 2));
            if (mishap == 0 && overlaps) {
                yesterday.add(random.nextInt(yesterday.size()), newLine());
            }
            int corrected = mishap == 1 && overlaps ? yesterday.get(1) : -1;
            lines.computeIfPresent(corrected, (id, line) -> line.replace("}", ",\"corrected\":1}"));
            if (corrected >= 0) {
                // An old export that is put back would take the correction back.
                exports.removeIf(earlier -> earlier.contains(expected.get(corrected)));
                answerCorrection(corrected);
            }
            List<String> export = export();
            switch (mishap) {
                case 2 -> writeAndRun(List.of());
                case 3 -> writeAndRun(export.subList(0, random.nextInt(export.size())));
                case 4 -> writeAndRun(exports.isEmpty() ? List.of() : exports.get(random.nextInt(exports.size())));
                case 5 -> {
                    Files.delete(file);
                    run();
                }
                default -> {}
            }
            write(export);
            run();
            if (mishap == 6) {
                reread();
                run();
            }
            exports.add(export);
            assertThat(topic.stream()
                            .map(record -> new String(record.value(), UTF_8))
                            .sorted()
                            .toList())
                    .as(name + ", night " + days.size())
                    .isEqualTo(expected.values().stream().sorted().toList());
        }

        private int newLine() {
            int id = lines.size();
            lines.put(id, "{\"id\":" + id + "}");
            expected.put(id, lines.get(id));
            return id;
        }

        private List<String> export() {
            int length = style == Style.ALL_SHUFFLED ? NIGHTS : style == Style.DAILY ? 1 : 3;
            List<String> export = new ArrayList<>();
            days.subList(Math.max(0, days.size() - length), days.size())
                    .forEach(day -> day.forEach(id -> export.add(lines.get(id))));
            if (style == Style.NEWEST_FIRST) {
                Collections.reverse(export);
            } else if (style == Style.ALL_SHUFFLED || style == Style.ROLLING_SHUFFLED) {
                Collections.shuffle(export, random);
            }
            return export;
        }

        private void answerCorrection(int corrected) throws IOException {
            isCorrected = true;
            write(export());
            assertThatThrownBy(this::runUntilEnd).as(name).hasMessageContaining("corrects 1 event");
            assertThat(TestSource.of(feed()).review(offsets).edits())
                    .as(name)
                    .singleElement()
                    .asString()
                    .contains("corrected from nothing to 1");
            if (random.nextBoolean()) {
                offsets = TestSource.of(feed()).accept(offsets);
            } else {
                reread();
                expected.put(corrected, lines.get(corrected));
            }
            isCorrected = false;
            run();
        }

        private void reread() throws IOException {
            hasIndex = false;
            InputReview review = TestSource.of(feed()).review(offsets);
            topic.removeIf(review.isReplaced());
            offsets = review.offsets();
        }

        private void writeAndRun(List<String> export) throws IOException {
            write(export);
            if (random.nextInt(4) > 0) {
                run();
            } else {
                runUntilKilled();
            }
        }

        private void write(List<String> export) throws IOException {
            if (hasNewNames) {
                Files.deleteIfExists(folder.resolve("export-" + (1000 + fileCount - 3)));
                file = folder.resolve("export-" + (1000 + ++fileCount));
            }
            hasReturnedLine |= topic.stream().anyMatch(record -> export.contains(new String(record.value(), UTF_8)));
            Files.deleteIfExists(file);
            Files.write(file, export);
        }

        private void run() throws IOException {
            assertThat(TestSource.of(feed()).review(offsets).edits())
                    .as(name + ", night " + days.size())
                    .isEmpty();
            runUntilEnd();
        }

        private void runUntilEnd() throws IOException {
            while (!runUntilKilled()) {
                // The next attempt continues at the committed offsets.
            }
        }

        /** Returns true if the source has reached its end, and false if it was killed. */
        private boolean runUntilKilled() throws IOException {
            boolean mayKeepIndex = !offsets.containsKey("event-reread");
            try (Polled source = TestSource.of(feed()).open(offsets)) {
                while (!source.isExhausted()) {
                    CollectingOutput output = new CollectingOutput();
                    output.offsets.putAll(offsets);
                    source.poll(output, 1 + random.nextInt(1000));
                    if (random.nextInt(6) == 0) {
                        hasIndex = false;
                        return false;
                    }
                    offsets = Map.copyOf(output.offsets);
                    output.records.forEach(record -> topic.add(
                            new SourceRecord(0, days.size() * DAY_MS, record.key(), record.value(), record.headers())));
                    source.onCommitted();
                    hasIndex |= offsets.containsKey("event-version") && !output.records.isEmpty() && mayKeepIndex;
                }
            }
            return true;
        }
    }
}
