package io.splashdam.app.offsets;

import io.splashdam.shell.CommandFailure;
import io.splashdam.shell.ConnectOptions;
import io.splashdam.shell.ExitCode;
import io.splashdam.shell.Json;
import io.splashdam.shell.OutputOptions;
import io.splashdam.shell.Table;
import io.splashdam.shell.Terminal;
import io.splashdam.shell.TimeText;
import io.splashdam.shell.TimeoutOption;
import io.splashdam.shell.TopicOffsets;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ListOffsetsResult.ListOffsetsResultInfo;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Implements {@code splashdam offsets}, with the options of Kafka's {@code kafka-get-offsets}. */
@Command(
        name = "offsets",
        description = "Show the earliest and latest offsets of partitions, or the offset for a time.",
        footerHeading = "%nExamples:%n",
        footer = {
            "  splashdam offsets --topic orders",
            "  splashdam offsets --topic 'orders.*' --time latest -o json",
            "  splashdam offsets --topic orders --partitions 0,2 --time 2026-11-21T02:30:00",
            "  splashdam offsets --topic-partitions orders:0,clicks:1-3 --time PT1H"
        })
public final class OffsetsCommand implements Callable<Integer> {
    private final Terminal terminal;

    @Mixin
    private ConnectOptions connect = new ConnectOptions();

    @Mixin
    private OutputOptions output = new OutputOptions();

    @Mixin
    private TimeoutOption timeout = new TimeoutOption();

    /** The name of {@code --bootstrap-server} in older versions of Kafka's tools. */
    @Option(names = "--broker-list", hidden = true)
    void brokerList(String addresses) {
        connect.bootstrap(addresses);
    }

    @Option(
            names = {"--topic", "-t"},
            paramLabel = "REGEX",
            description = "Regular expression for the names of topics (default: all topics).")
    private @Nullable String topic;

    @Option(names = "--partitions", paramLabel = "N,N", description = "Show only these partitions of --topic.")
    private @Nullable String partitions;

    @Option(
            names = "--topic-partitions",
            paramLabel = "TOPIC:N,…",
            description = "Partitions in Kafka's format: orders:0, clicks:1-3 (partitions 1 and 2), :2- (from 2 on).")
    private @Nullable String topicPartitions;

    @Option(
            names = "--time",
            paramLabel = "TIME",
            description =
                    "earliest (-2), latest (-1), max-timestamp (-3), earliest-local (-4), latest-tiered (-5), a date,"
                            + " milliseconds, or PT1H for an hour ago (default: both earliest and latest).")
    private @Nullable String time;

    @Option(names = "--exclude-internal-topics", description = "Exclude internal topics such as __consumer_offsets.")
    private boolean excludeInternal;

    /** The offset of a partition for a time, or null if there is none. {@code -o json} prints exactly these fields. */
    record TimestampOffset(
            String topic,
            int partition,
            @Nullable Long offset,
            @Nullable Long timestamp) {}

    /** The earliest and latest offset of a partition. {@code -o json} prints exactly these fields. */
    record OffsetRange(String topic, int partition, long earliest, long latest, long records) {}

    /** Creates the command. */
    public OffsetsCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() {
        if (topicPartitions != null && (topic != null || partitions != null)) {
            throw CommandFailure.usage(
                    "--topic-partitions cannot be combined with --topic or --partitions", "use one of them");
        }
        PartitionFilter choice = topicPartitions != null
                ? PartitionFilter.parse(topicPartitions)
                : PartitionFilter.of(topic == null ? ".*" : topic, partitions == null ? "" : partitions);
        OffsetSpec spec = time == null ? null : spec(time);
        try (Admin admin = connect.admin(timeout.ms())) {
            var offsets = new TopicOffsets(admin, connect.bootstrap());
            TreeSet<TopicPartition> chosen = chosen(offsets, choice);
            if (spec == null) {
                printExtents(offsets, chosen);
            } else {
                printAt(offsets, chosen, spec);
            }
        }
        return ExitCode.OK.number();
    }

    private TreeSet<TopicPartition> chosen(TopicOffsets offsets, PartitionFilter choice) {
        List<String> all = offsets.topicsMatching(".*", !excludeInternal);
        List<String> names = all.stream()
                .filter(name -> choice.rules().stream().anyMatch(r -> r.includes(name, r.from())))
                .toList();
        var chosen = new TreeSet<>(TopicOffsets.BY_NAME);
        if (!names.isEmpty()) {
            offsets.partitionsOf(names).stream()
                    .filter(p -> choice.includes(p.topic(), p.partition()))
                    .forEach(chosen::add);
        }
        boolean isAnyRequested = topic != null || partitions != null || topicPartitions != null;
        if (chosen.isEmpty() && isAnyRequested) {
            String requested = topicPartitions != null ? topicPartitions : topic == null ? ".*" : topic;
            throw CommandFailure.notFound(
                    "no partition matches '" + requested + (partitions == null ? "" : ":" + partitions) + "' at "
                            + connect.bootstrap(),
                    "`splashdam topics --list` shows all topics");
        }
        return chosen;
    }

    private void printExtents(TopicOffsets offsets, TreeSet<TopicPartition> chosen) {
        Map<TopicPartition, Long> starts = offsets.lookUp(chosen, OffsetSpec.earliest());
        Map<TopicPartition, Long> ends = offsets.lookUp(chosen, OffsetSpec.latest());
        List<OffsetRange> ranges = chosen.stream()
                .filter(p -> starts.containsKey(p) && ends.containsKey(p))
                .map(p -> {
                    long start = starts.getOrDefault(p, 0L);
                    long end = ends.getOrDefault(p, 0L);
                    return new OffsetRange(p.topic(), p.partition(), start, end, end - start);
                })
                .toList();
        if (output.isJson()) {
            terminal.out().println(Json.line(Map.of("partitions", ranges)));
            return;
        }
        var table = new Table("TOPIC", "PARTITION", "EARLIEST", "LATEST", "RECORDS");
        ranges.forEach(e -> table.row(e.topic(), e.partition(), e.earliest(), e.latest(), e.records()));
        table.print(terminal.out());
    }

    private void printAt(TopicOffsets offsets, TreeSet<TopicPartition> chosen, OffsetSpec spec) {
        Map<TopicPartition, ListOffsetsResultInfo> found = offsets.find(chosen, spec);
        List<TimestampOffset> rows =
                chosen.stream().map(p -> at(p, found.get(p))).toList();
        if (output.isJson()) {
            terminal.out().println(Json.line(Map.of("partitions", rows)));
            return;
        }
        var table = new Table("TOPIC", "PARTITION", "OFFSET", "TIMESTAMP");
        rows.forEach(r -> table.row(
                r.topic(),
                r.partition(),
                r.offset() == null ? "-" : r.offset(),
                r.timestamp() == null ? "-" : r.timestamp()));
        table.print(terminal.out());
    }

    private static TimestampOffset at(TopicPartition p, @Nullable ListOffsetsResultInfo found) {
        Long offset = found == null || found.offset() < 0 ? null : found.offset();
        Long timestamp = found == null || found.timestamp() < 0 ? null : found.timestamp();
        return new TimestampOffset(p.topic(), p.partition(), offset, timestamp);
    }

    private static OffsetSpec spec(String text) {
        return switch (text) {
            case "earliest", "-2" -> OffsetSpec.earliest();
            case "latest", "-1" -> OffsetSpec.latest();
            case "max-timestamp", "-3" -> OffsetSpec.maxTimestamp();
            case "earliest-local", "-4" -> OffsetSpec.earliestLocal();
            case "latest-tiered", "-5" -> OffsetSpec.latestTiered();
            default ->
                OffsetSpec.forTimestamp(TimeText.any(text, InstantSource.system())
                        .orElseThrow(
                                () -> CommandFailure.usage("--time " + text + " is not a valid time", TimeText.FORMATS))
                        .toEpochMilli());
        };
    }
}
