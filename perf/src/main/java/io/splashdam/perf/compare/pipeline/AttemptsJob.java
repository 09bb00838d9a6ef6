package io.splashdam.perf.compare.pipeline;

import io.splashdam.perf.cluster.Peer;
import java.io.BufferedWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

/** Searches the payments of each card for three failures and then a success, within ten minutes. A fifth of the payments fail. */
final class AttemptsJob implements PipelineJob {
    private static final long WITHIN_MS = 600_000;
    private static final int CARDS = 100_000;

    @Override
    public String id() {
        return "attempts";
    }

    @Override
    public String family() {
        return "patterns";
    }

    @Override
    public String title() {
        return "Three failures and then a success";
    }

    @Override
    public String splashdamSource() {
        return "Attempts.java.txt";
    }

    @Override
    public List<String> splashdamProgram() {
        return List.of("Attempts");
    }

    @Override
    public String flinkSource() {
        return "FlinkAttempts.java";
    }

    @Override
    public Peer flink() {
        return Peer.FLINK_WITH_PATTERNS;
    }

    /** A card has about 20 payments in a quarter of an hour. */
    @Override
    public List<String> generate(Path directory, long rows) throws IOException {
        var random = new SplittableRandom(SEED);
        long startMs = PipelineJob.timeOf(0).toEpochMilli();
        Map<String, Deque<Long>> failures = new HashMap<>();
        List<String> alerts = new ArrayList<>();
        try (BufferedWriter attempts = Files.newBufferedWriter(directory.resolve("attempts.csv"))) {
            attempts.write("card,ms,ok,cents\n");
            for (long row = 0; row < rows; row++) {
                String card = "c" + (row / 20 + random.nextInt(300)) % CARDS;
                long timeMs = startMs + 137 * row;
                boolean isOk = random.nextInt(5) > 0;
                int cents = random.nextInt(20_000);
                attempts.write(card + "," + timeMs + "," + isOk + "," + cents + "\n");
                Deque<Long> failedMs = failures.computeIfAbsent(card, any -> new ArrayDeque<>());
                failedMs.removeIf(each -> each + WITHIN_MS < timeMs);
                if (!isOk) {
                    failedMs.add(timeMs);
                } else if (failedMs.size() >= 3) {
                    alerts.add("{\"card\":\"" + card + "\",\"since\":" + failedMs.getFirst() + ",\"cents\":" + cents
                            + "}");
                    failedMs.clear();
                }
            }
        }
        return alerts;
    }

    @Override
    public List<String> results(Path directory) throws IOException {
        return PipelineJob.linesIn(directory.resolve("out"));
    }
}
