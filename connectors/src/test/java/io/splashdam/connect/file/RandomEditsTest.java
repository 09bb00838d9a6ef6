package io.splashdam.connect.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.splashdam.broker.process.Soak;
import io.splashdam.connect.CollectingOutput;
import io.splashdam.connect.TestSource;
import io.splashdam.connect.TestSource.Polled;
import io.splashdam.connect.format.JsonLines;
import io.splashdam.pipeline.connector.InputReview;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Edits, renames and deletes data files at random, kills the source between its commits, and compares the topic and the
 * review with a model. {@code -Dedits.seed=N} repeats a run.
 */
class RandomEditsTest {
    private static final int RUNS = Soak.size(300, 8);
    private static final int STEPS = 40;
    private static final Long SEED = Long.getLong("edits.seed");

    @TempDir
    Path temp;

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @Tag("scaled")
    void theTopicEqualsTheFilesOrTheReviewSaysWhyNot(boolean isTable) throws IOException {
        long first = SEED == null ? 1 : SEED;
        for (long seed = first; seed < first + (SEED == null ? RUNS : 1); seed++) {
            Path directory = Files.createDirectory(temp.resolve("seed-" + seed));
            Run run = isTable ? new TableRun(directory, seed) : new EventRun(directory, seed);
            for (int step = 0; step < STEPS; step++) {
                run.step();
            }
        }
    }

    /** A file, whatever its name is. Each line is unique. */
    private static final class ModelFile {
        final List<String> lines = new ArrayList<>();

        /** The lines that the source has committed or skipped. */
        final List<String> read = new ArrayList<>();

        boolean isEdited() {
            return lines.size() < read.size() || !lines.subList(0, read.size()).equals(read);
        }
    }

    private abstract static class Run {
        final TreeMap<String, ModelFile> present = new TreeMap<>();
        final List<ModelFile> deleted = new ArrayList<>();
        final SplittableRandom random;
        final String name;
        final Path directory;
        Map<String, String> offsets = Map.of();
        private int serial = 100_000;

        Run(Path directory, long seed) throws IOException {
            this.directory = directory;
            this.random = new SplittableRandom(seed);
            this.name = "-Dedits.seed=" + seed;
            add(new ModelFile());
        }

        TestSource files() {
            return TestSource.of(DataFiles.mirror(directory).as(new JsonLines("k")))
                    .once();
        }

        abstract void step() throws IOException;

        abstract void onCommitted(CollectingOutput output);

        /** Returns false if a file must keep its name, or must not be deleted. */
        abstract boolean mayMove(ModelFile file);

        void changeFiles() throws IOException {
            for (int i = random.nextInt(3); i > 0; i--) {
                String file = List.copyOf(present.keySet()).get(random.nextInt(present.size()));
                List<String> lines = present.get(file).lines;
                switch (random.nextInt(10)) {
                    case 0 -> add(deleted.isEmpty() ? new ModelFile() : deleted.remove(0));
                    case 1 -> rename(file);
                    case 2 -> delete(file);
                    case 3 -> lines.set(random.nextInt(lines.size()), line());
                    case 4 -> lines.add(random.nextInt(lines.size()), line());
                    case 5 ->
                        lines.subList(1 + random.nextInt(lines.size()), lines.size())
                                .clear();
                    case 6 -> {
                        // The file is only written again.
                    }
                    default -> addLines(lines);
                }
                if (present.containsKey(file)) {
                    write(file);
                }
            }
        }

        private String line() {
            return "{\"k\":\"" + (char) ('a' + random.nextInt(20)) + "\",\"n\":" + serial++ + "}";
        }

        private void addLines(List<String> lines) {
            for (int i = random.nextInt(6); i >= 0; i--) {
                lines.add(line());
            }
        }

        private String newName() {
            return random.nextInt(10) + "-" + serial++;
        }

        private void add(ModelFile file) throws IOException {
            String created = newName();
            addLines(file.lines);
            present.put(created, file);
            write(created);
        }

        private void rename(String file) throws IOException {
            if (mayMove(present.get(file))) {
                String renamed = newName();
                Files.move(directory.resolve(file), directory.resolve(renamed));
                present.put(renamed, present.remove(file));
            }
        }

        private void delete(String file) throws IOException {
            if (present.size() > 1 && mayMove(present.get(file))) {
                Files.delete(directory.resolve(file));
                deleted.add(present.remove(file));
            }
        }

        void write(String file) throws IOException {
            String text = String.join("\n", present.get(file).lines) + "\n";
            Path target = directory.resolve(file);
            if (random.nextBoolean()) {
                Files.deleteIfExists(target);
            }
            // The file is truncated last, because ext4 flushes a file that is emptied and written again.
            try (FileChannel channel = FileChannel.open(target, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
                channel.truncate(channel.write(StandardCharsets.UTF_8.encode(text)));
            }
        }

        /** Returns true if the source has reached its end, and false if it was killed. */
        boolean runUntilKilled(TestSource files) throws IOException {
            try (Polled source = TestSource.of(files).open(offsets)) {
                while (!source.isExhausted()) {
                    CollectingOutput output = new CollectingOutput();
                    output.offsets.putAll(offsets);
                    source.poll(output, 1 + random.nextInt(400));
                    if (random.nextInt(6) == 0) {
                        return false;
                    }
                    assertThat(output.rejected).as(name).isEmpty();
                    offsets = Map.copyOf(output.offsets);
                    onCommitted(output);
                }
            }
            return true;
        }
    }

    private static final class EventRun extends Run {
        /** The name under which the committed offsets know each file. */
        private final Map<ModelFile, String> knownNames = new HashMap<>();

        private final Set<ModelFile> acceptedLosses = new HashSet<>();

        EventRun(Path directory, long seed) throws IOException {
            super(directory, seed);
        }

        @Override
        boolean mayMove(ModelFile file) {
            return !file.isEdited();
        }

        @Override
        void step() throws IOException {
            changeFiles();
            restoreRenamedFiles();
            InputReview review = TestSource.of(files()).review(offsets);
            boolean isEdited = present.values().stream().anyMatch(ModelFile::isEdited);
            boolean hasLoss = deleted.stream().anyMatch(file -> !file.read.isEmpty() && !acceptedLosses.contains(file));
            assertThat(!review.edits().isEmpty()).as(name).isEqualTo(isEdited || hasLoss);
            if (isEdited || hasLoss) {
                assertThatThrownBy(() -> TestSource.of(files()).open(offsets).close())
                        .as(name)
                        .hasMessageContaining("recalculate");
                answerEdit();
            } else if (runUntilKilled(files())) {
                present.values().forEach(file -> assertThat(file.read).as(name).isEqualTo(file.lines));
            }
        }

        /** A file that has both another name and other content is a new file, so the model takes such an edit back. */
        private void restoreRenamedFiles() throws IOException {
            for (var entry : present.entrySet()) {
                ModelFile file = entry.getValue();
                if (file.isEdited() && !entry.getKey().equals(knownNames.get(file))) {
                    file.lines.clear();
                    file.lines.addAll(file.read);
                    write(entry.getKey());
                }
            }
        }

        private void answerEdit() throws IOException {
            if (random.nextBoolean()) {
                offsets = TestSource.of(files()).review(offsets).offsets();
                present.values().forEach(file -> file.read.clear());
                deleted.forEach(file -> file.read.clear());
                return;
            }
            offsets = TestSource.of(files()).accept(offsets);
            acceptedLosses.clear();
            acceptedLosses.addAll(deleted);
            present.values().stream().filter(ModelFile::isEdited).forEach(file -> {
                file.read.clear();
                file.read.addAll(file.lines);
            });
            present.forEach((fileName, file) -> knownNames.put(file, fileName));
        }

        @Override
        void onCommitted(CollectingOutput output) {
            acceptedLosses.removeAll(present.values());
            present.forEach((fileName, file) -> knownNames.put(file, fileName));
            for (String line : output.values) {
                ModelFile first = present.values().stream()
                        .filter(file -> file.read.size() < file.lines.size())
                        .findFirst()
                        .orElseThrow(() -> new AssertionError(name + ": " + line + " is repeated"));
                assertThat(line).as(name).isEqualTo(first.lines.get(first.read.size()));
                first.read.add(line);
            }
        }
    }

    private static final class TableRun extends Run {
        private final Map<String, String> topic = new HashMap<>();

        /** The lines at the first complete reading or at the last accept, or null before that reading. */
        private List<String> baseline;

        private boolean hasChanged;
        private boolean hasPassedOnChange;

        TableRun(Path directory, long seed) throws IOException {
            super(directory, seed);
        }

        @Override
        TestSource files() {
            return TestSource.of(super.files()).asTable();
        }

        @Override
        boolean mayMove(ModelFile file) {
            return true;
        }

        private List<String> lines() {
            return present.values().stream()
                    .flatMap(file -> file.lines.stream())
                    .toList();
        }

        @Override
        void step() throws IOException {
            changeFiles();
            boolean differs = baseline != null && !baseline.equals(lines());
            hasChanged |= differs;
            InputReview review = TestSource.of(files()).review(offsets);
            assertThat(review.edits()).as(name).isEmpty();
            assertThat(review.obstacles()).as(name).isEmpty();
            if (differs || hasPassedOnChange) {
                assertThat(review.revisions()).as(name).isNotEmpty();
            } else if (!hasChanged) {
                assertThat(review.revisions()).as(name).isEmpty();
            }
            if (baseline != null && random.nextInt(3) == 0) {
                offsets = TestSource.of(files()).accept(offsets);
                baseline = lines();
                hasChanged = false;
                hasPassedOnChange = false;
            }
            if (runUntilKilled(files())) {
                Map<String, String> expected = new HashMap<>();
                lines().forEach(line -> expected.put(line.substring(6, 7), line));
                assertThat(topic).as(name).isEqualTo(expected);
                baseline = baseline == null ? lines() : baseline;
            }
        }

        @Override
        void onCommitted(CollectingOutput output) {
            for (int i = 0; i < output.values.size(); i++) {
                String key = output.keys.get(i);
                String value = output.values.get(i);
                assertThat(value == null ? topic.remove(key) : topic.put(key, value))
                        .as(name)
                        .isNotEqualTo(value);
                hasPassedOnChange |= baseline != null && !baseline.equals(lines());
            }
        }
    }
}
