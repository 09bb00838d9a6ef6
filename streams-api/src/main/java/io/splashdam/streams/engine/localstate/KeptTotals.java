package io.splashdam.streams.engine.localstate;

import io.splashdam.broker.console.JoinReport;
import io.splashdam.broker.console.StepReason;
import io.splashdam.streams.engine.metrics.NodeCounts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the totals of an instance's steps in its state directory, from an orderly stop to the next start. They begin again after a
 * reset, and when the steps have changed. Thread-safe.
 *
 * <pre>
 *   OWNER
 *   IN OUT MATCHED UNMATCHED REASON=COUNT,... NODE       one line for each node
 * </pre>
 */
public final class KeptTotals {
    private static final Logger log = LoggerFactory.getLogger(KeptTotals.class);

    private final Path file;
    private final String owner;
    private final Map<String, NodeCounts> earlier;

    /** @param owner identifies the log, the last reset and the steps, in one line */
    public KeptTotals(StateDirectory directory, String owner) {
        this.file = directory.totals();
        this.owner = owner;
        this.earlier = read();
    }

    private Map<String, NodeCounts> read() {
        try {
            List<String> lines = Files.exists(file) ? Files.readAllLines(file) : List.of();
            if (lines.isEmpty() || !lines.getFirst().equals(owner)) {
                return Map.of();
            }
            return lines.stream()
                    .skip(1)
                    .map(line -> line.split(" ", 6))
                    .collect(Collectors.toMap(words -> words[5], KeptTotals::parse));
        } catch (IOException | RuntimeException e) {
            log.info("The totals begin again, because {} cannot be read ({})", file, e.toString());
            return Map.of();
        }
    }

    private static NodeCounts parse(String[] words) {
        Map<StepReason, Long> reasons = Stream.of(words[4].split(","))
                .filter(pair -> !pair.isEmpty())
                .map(pair -> pair.split("=", 2))
                .collect(Collectors.toMap(pair -> StepReason.valueOf(pair[0]), pair -> Long.valueOf(pair[1])));
        var join = new JoinReport(Long.parseLong(words[2]), Long.parseLong(words[3]), true, List.of(), List.of(), "");
        return new NodeCounts(Long.parseLong(words[0]), Long.parseLong(words[1]), reasons, join);
    }

    /** Returns the sums of the earlier runs and this one, by node. */
    public Map<String, NodeCounts> plus(Map<String, NodeCounts> sinceStart) {
        Map<String, NodeCounts> sums = new TreeMap<>(earlier);
        sinceStart.forEach((node, counts) -> sums.merge(node, counts, NodeCounts::plus));
        return sums;
    }

    /** A failure is only logged. */
    public void save(Map<String, NodeCounts> sinceStart) {
        List<String> lines = new ArrayList<>(List.of(owner));
        plus(sinceStart).forEach((node, counts) -> lines.add(format(counts) + " " + node));
        try {
            Files.write(file, lines);
        } catch (IOException e) {
            log.info("The totals cannot be kept in {} ({})", file, e.toString());
        }
    }

    private static String format(NodeCounts counts) {
        String reasons = counts.reasons().entrySet().stream()
                .map(each -> each.getKey().name() + "=" + each.getValue())
                .collect(Collectors.joining(","));
        return counts.in() + " " + counts.out() + " " + counts.join().matched() + " "
                + counts.join().unmatched() + " " + reasons;
    }
}
