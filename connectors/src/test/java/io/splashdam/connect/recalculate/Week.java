package io.splashdam.connect.recalculate;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.Splashdam;
import io.splashdam.pipeline.Pipeline;
import io.splashdam.pipeline.PipelineBuilder;
import io.splashdam.pipeline.PipelineException;
import io.splashdam.pipeline.PipelineException.Reason;
import io.splashdam.pipeline.PipelineSummary;
import io.splashdam.pipeline.RecalculateOptions;
import io.splashdam.streams.LogConnection;
import io.splashdam.streams.embedded.Embedded;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/** Edits the code and the files of a {@link Shop} at random for seven days, and checks the run of each day. */
final class Week {
    private static final int DAYS = 7;

    final List<String> diary = new ArrayList<>();
    final Map<String, Integer> outcomes;

    private final SplittableRandom random;
    private final Splashdam splashdam;
    private final ShopFiles input;
    private final boolean isOnChange;
    private Shop shop = Shop.FIRST;
    private long hour;
    private int nextFile;

    /** The files that a run has read completely, and that have not changed since. */
    private final Set<String> readFiles = new TreeSet<>();

    private final Set<String> renamedFiles = new TreeSet<>();

    /** @param outcomes counts how the runs have ended */
    Week(long seed, Splashdam splashdam, Path directory, Map<String, Integer> outcomes) throws IOException {
        this.random = new SplittableRandom(seed);
        this.splashdam = splashdam;
        this.input = new ShopFiles(directory);
        this.outcomes = outcomes;
        this.isOnChange = seed % 3 != 0;
    }

    void run() throws Exception {
        shop = shop.withSplit(random.nextBoolean()).withLargeCents(random.nextBoolean() ? 500 : 0);
        shop = shop.withPartitions(random.nextBoolean() ? 1 : 4);
        addOrders(newFile(), 0);
        addOrders(newFile(), 30);
        checkRun(false);
        for (int day = 1; day < DAYS; day++) {
            if (random.nextInt(5) == 0) {
                expire();
            }
            int edits = random.nextInt(4);
            boolean hasEdit = false;
            for (int i = 0; i < edits; i++) {
                hasEdit |= edit();
            }
            while (hasEdit && random.nextInt(5) < 2) {
                interruptRun();
            }
            checkRun(hasEdit);
        }
    }

    // ---------------------------------------------------------------- edits

    /** Returns false if the input has only grown in its order, or if files have been renamed or deleted. */
    private boolean edit() throws IOException {
        String file = pick(input.files.keySet());
        switch (random.nextInt(9)) {
            case 0, 1 -> {
                addOrders(random.nextBoolean() ? file : newFile(), 0);
                return false;
            }
            case 2 -> {
                moveOrDelete(file);
                return false;
            }
            case 3 -> addOrders(random.nextBoolean() ? file : newFile(), 100);
            case 4 -> correct(file);
            case 5 -> editShops();
            default -> editCode();
        }
        return true;
    }

    private String newFile() {
        return "f" + nextFile++;
    }

    private void addOrders(String file, int maxAgeHours) throws IOException {
        diary.add("add orders to " + file + ", up to " + maxAgeHours + " hours old");
        readFiles.remove(file);
        for (int i = 1 + random.nextInt(12); i > 0; i--) {
            hour += random.nextInt(4);
            input.add(
                    file,
                    "s" + random.nextInt(1, 5),
                    hour - random.nextInt(maxAgeHours + 1),
                    random.nextInt(100, 1000));
        }
    }

    private void moveOrDelete(String file) throws IOException {
        if (!readFiles.remove(file)) {
            return;
        }
        if (random.nextBoolean() || input.files.size() == 1) {
            String other = newFile();
            diary.add("rename " + file + " to " + other);
            input.rename(file, other);
            readFiles.add(other);
            renamedFiles.add(other);
        } else {
            diary.add("delete " + file);
            input.delete(file);
        }
    }

    /** A file that is renamed and edited at once is a deleted file and a new one, so the edit waits for a run. */
    private void correct(String file) throws IOException {
        if (renamedFiles.contains(file)) {
            return;
        }
        diary.add("correct " + file);
        readFiles.remove(file);
        List<ShopFiles.Line> lines = input.files.get(file);
        if (lines.size() > 1 && random.nextInt(3) == 0) {
            lines.remove(random.nextInt(lines.size()));
            input.write(file);
        } else {
            input.correct(file, random.nextInt(lines.size()), random.nextInt(100, 1200));
        }
    }

    private void editShops() throws IOException {
        String id = "s" + random.nextInt(2, 5);
        if (random.nextInt(3) == 0) {
            input.cities.remove(id);
        } else {
            input.cities.put(id, pick(Set.of("Oslo", "Bergen", "Bodo")));
        }
        diary.add("shops " + input.cities);
        input.writeShops();
    }

    private void editCode() {
        shop = switch (random.nextInt(6)) {
            case 0 -> shop.withFactor(random.nextInt(1, 4));
            case 1 -> shop.withLargeCents(300 * random.nextInt(3));
            case 2 -> shop.withWindowHours(pick(Set.of(6, 12, 24)));
            case 3 -> shop.withSplit(!shop.isSplit());
            case 4 -> shop.withName(pick(Set.of("daily", "sums")));
            default -> shop.withPartitions(pick(Set.of(1, 2, 4)));
        };
        diary.add(shop.toString());
    }

    private void expire() {
        for (String topic : List.of("orders", "sales", "revenue", "large")) {
            if (random.nextInt(3) > 0) {
                diary.add("expire " + topic);
                ShopFiles.expire(splashdam, topic);
            }
        }
    }

    private <T extends Comparable<T>> T pick(Set<T> choices) {
        return choices.stream().sorted().toList().get(random.nextInt(choices.size()));
    }

    // ---------------------------------------------------------------- runs

    private PipelineBuilder program() {
        PipelineBuilder builder = shop.pipeline(input.directory);
        return isOnChange ? builder.recalculateOnChange() : builder;
    }

    /** Kills a recalculation before one of its steps, or stops the run that follows it. */
    private void interruptRun() throws Exception {
        boolean isKilled = random.nextBoolean();
        int steps = random.nextInt(isKilled ? 25 : 200);
        diary.add((isKilled ? "kill after changes: " : "stop after ms: ") + steps);
        LogConnection log = isKilled ? DyingLog.after(steps, Embedded.on(splashdam)) : Embedded.on(splashdam);
        try (Pipeline pipeline = program().build(log)) {
            if (!isOnChange) {
                pipeline.recalculate();
            }
            Executor later = CompletableFuture.delayedExecutor(steps, TimeUnit.MILLISECONDS);
            CompletableFuture<Void> stop = CompletableFuture.runAsync(isKilled ? () -> {} : pipeline::close, later);
            try {
                pipeline.runToEndKeepingWindows();
            } finally {
                stop.join();
            }
        } catch (IllegalStateException e) {
            // The stop has come before the start.
            assertThat(e).hasMessageContaining("can start only once");
        } catch (DyingLog.Killed e) {
            count("killed");
        } catch (PipelineException e) {
            diary.add("  " + e.getMessage());
            assertThat(e.reason()).as(e.getMessage()).isIn(Reason.STOPPED, Reason.CONFLICT, Reason.INCOMPLETE);
        }
    }

    private void checkRun(boolean hasEdit) throws Exception {
        diary.add("run");
        PipelineSummary summary;
        try (Pipeline pipeline = program().build(Embedded.on(splashdam))) {
            summary = pipeline.runToEndKeepingWindows();
        } catch (PipelineException e) {
            diary.add("  " + e.getMessage());
            assertThat(hasEdit).as("a run without an edit has failed: " + e).isTrue();
            assertThat(e.getMessage()).contains(isOnChange ? "would be lost" : "pipeline.recalculate()");
            count("refused");
            recalculate();
            return;
        }
        diary.add(summary.toString().indent(2).stripTrailing());
        if (!hasEdit || !isOnChange) {
            assertThat(summary.recalculation().parts()).isEmpty();
        }
        boolean differs =
                summary.differences().stream().anyMatch(each -> !each.reason().contains("still count"));
        if (differs && (!isOnChange || !input.deleted.isEmpty())) {
            assertThat(hasEdit).as("a run without an edit reports a difference").isTrue();
            count("reported");
            recalculate();
        } else {
            count(summary.recalculation().parts().isEmpty() ? "continued" : "recalculated");
            expectFresh(summary);
        }
    }

    /** Only the events of a deleted file may need a decision. */
    private void recalculate() throws Exception {
        try (Pipeline pipeline = program().build(Embedded.on(splashdam))) {
            try {
                pipeline.recalculate();
            } catch (PipelineException e) {
                assertThat(input.deleted).as(e.getMessage()).isNotEmpty();
                assertThat(e.getMessage()).contains(".allow(\"source.orders\"))");
                pipeline.recalculate(new RecalculateOptions().allow("source.orders"));
                input.deleted.clear();
                count("history missing");
            }
            PipelineSummary summary = pipeline.runToEndKeepingWindows();
            diary.add(summary.toString().indent(2).stripTrailing());
            expectFresh(summary);
        }
    }

    private void expectFresh(PipelineSummary summary) throws Exception {
        assertThat(input.found(shop)).isEqualTo(input.expected(shop));
        assertThat(summary.differences()).allMatch(each -> each.reason().contains("still count"));
        assertThat(summary.differences().isEmpty()).isEqualTo(input.deleted.isEmpty());
        readFiles.addAll(input.files.keySet());
        renamedFiles.clear();
    }

    private void count(String outcome) {
        outcomes.merge(outcome, 1, Integer::sum);
    }
}
