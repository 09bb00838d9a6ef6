package io.splashdam.perf.compare.report;

import io.splashdam.perf.compare.Figure;
import io.splashdam.perf.compare.Metric;
import io.splashdam.perf.compare.Report;
import io.splashdam.perf.compare.Result;
import io.splashdam.perf.measure.Spread;
import io.splashdam.shell.plot.Numbers;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/** Explains the method of a comparison, and lists the reasons for doubt that its report shows. */
record Notes(Report report) {
    /** Kafka's CPU time per record stops falling after about this many records. */
    private static final long WARM_RECORDS = 20_000_000;

    private static final double MAX_BUSY_SHARE = 0.2;

    /** A side counts as still warming up if its later turns need less than this share of the CPU of its earlier ones. */
    private static final double WARMING_SHARE = 0.8;

    private static final Set<String> MEMORY_FILE_SYSTEMS = Set.of("tmpfs", "ramfs");

    /** Returns what limits the validity of this particular run. */
    List<String> warnings() {
        Report.Run run = report.run();
        List<String> warnings = new ArrayList<>();
        if (run.hasBrokers() && hasWarmResults() && run.warmUpRecords() < WARM_RECORDS) {
            warnings.add("The brokers were only partly warm: each had received " + amount(run.warmUpRecords())
                    + " records before the first figure. Kafka needs about " + amount(WARM_RECORDS)
                    + " to reach its full speed, so this run can favor Splashdam.");
        }
        addWarming(warnings, report.splashdam(), Figure::splashdam);
        addWarming(warnings, report.other(), Figure::other);
        List<String> notWarm = report.results().stream()
                .filter(Notes::isStillWarming)
                .map(Result::workload)
                .toList();
        if (!notWarm.isEmpty()) {
            warnings.add(
                    "An application was not yet warm in " + String.join(", ", notWarm) + ". Raise --max-warm-ups.");
        }
        if (report.busyShare() > MAX_BUSY_SHARE) {
            warnings.add("The machine was " + Math.round(report.busyShare() * 100)
                    + " % busy between the turns. Other work has probably disturbed the figures.");
        }
        if (MEMORY_FILE_SYSTEMS.contains(run.machine().fileSystem())) {
            warnings.add("The data was in memory (" + run.machine().fileSystem()
                    + "), where forcing costs nothing. Choose a directory on a disk with --dir.");
        }
        if (!run.hasBrokers() && !report.comparesFeatures()) {
            warnings.add(PipelineNotes.DIFFERENCES);
        } else if (run.hasBrokers() && report.other().command().isEmpty()) {
            warnings.add("The broker at " + report.other().name() + " was already running. Its machine, network,"
                    + " security and other load are unknown, while Splashdam shared this machine with the client.");
        }
        return warnings;
    }

    static boolean isStillWarming(Result result) {
        return (result.splashdam().settings() + result.other().settings()).contains(Result.NOT_WARM);
    }

    private boolean hasWarmResults() {
        return report.results().stream().anyMatch(result -> !result.isCold());
    }

    private void addWarming(List<String> warnings, Report.Program program, Function<Figure, List<Double>> side) {
        List<String> names = report.results().stream()
                .filter(result -> !result.isCold())
                .filter(result -> result.figure(Metric.BROKER_CPU)
                        .map(side)
                        .filter(Notes::isFalling)
                        .isPresent())
                .map(Result::workload)
                .toList();
        if (!names.isEmpty()) {
            warnings.add("The broker CPU time of " + program.name() + " fell by more than a fifth during "
                    + String.join(", ", names) + ". It was probably not yet warm there.");
        }
    }

    private static boolean isFalling(List<Double> values) {
        int half = values.size() / 2;
        if (half == 0) {
            return false;
        }
        double later =
                Spread.of(values.subList(values.size() - half, values.size())).median();
        return later < WARMING_SHARE * Spread.of(values.subList(0, half)).median();
    }

    /** Returns how the figures were measured. */
    List<String> method() {
        if (report.comparesFeatures()) {
            return FeatureNotes.METHOD;
        }
        return report.run().hasBrokers() ? methodWithBrokers() : PipelineNotes.METHOD;
    }

    private List<String> methodWithBrokers() {
        return List.of(
                "The sides ran in turns (A B A B) with the same client. The values are medians. A ratio is Splashdam's"
                        + " value divided by the other side's within one pair; the table shows the median and the"
                        + " range of these ratios. A side is ahead if it was better in every pair.",
                "Durability fsync means that a record is forced to disk before it is acknowledged, and os that it is"
                        + " only passed to the operating system. The rows that are called durable set"
                        + " flush.messages=1. Other settings that differ from the defaults are listed below.",
                "Each broker has the Java options of its own start script. Splashdam's script adds a class archive"
                        + " and a smaller heap, which account for a part of the differences in start time and memory.",
                "Figures are warm unless they are marked as cold. Warm brokers had received "
                        + amount(report.run().warmUpRecords()) + " records of 100 B, the earlier workloads, and the"
                        + " warm-up of the row. For cold figures, each pair has new brokers, which run the cold rows"
                        + " once in the order shown.",
                "Before each turn, dirty pages were written to disk, and brokers and client had up to 4 s to become"
                        + " idle. Work that a broker defers until after its turn is not counted, such as writing"
                        + " records with durability os.",
                "The client and the brokers that this command starts share the cores. The client often limits the"
                        + " throughput, so the CPU time says more about a broker than the rate does.",
                "With few pairs, all ratios can be on one side of 1 by chance: for equal products, this happens in 25"
                        + " % of the figures with three pairs, and in 6 % with five.");
    }

    private static String amount(long records) {
        return Numbers.brief((double) records);
    }
}
