package io.splashdam.app.trim;

import io.splashdam.shell.CommandFailure;
import io.splashdam.shell.ConnectOptions;
import io.splashdam.shell.ExitCode;
import io.splashdam.shell.Json;
import io.splashdam.shell.KafkaFailures;
import io.splashdam.shell.OutputOptions;
import io.splashdam.shell.Table;
import io.splashdam.shell.Terminal;
import io.splashdam.shell.TimeText;
import io.splashdam.shell.TimeoutOption;
import io.splashdam.shell.TopicOffsets;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * Implements {@code splashdam delete-records}, with the option of Kafka's {@code kafka-delete-records} and simpler
 * ones.
 */
@Command(
        name = "delete-records",
        description = "Delete all records before an offset or a time.",
        footerHeading = "%nExamples:%n",
        footer = {
            "  splashdam delete-records --topic orders:0 --before-offset 1000",
            "  splashdam delete-records --topic orders --before-time P7D --dry-run",
            "  splashdam delete-records --topic scratch --before-offset latest",
            "  splashdam delete-records --offset-json-file offsets.json",
            "",
            "File format: {\"partitions\": [{\"topic\": \"t\", \"partition\": 0, \"offset\": 10}], \"version\": 1}"
        })
public final class DeleteRecordsCommand implements Callable<Integer> {
    private final Terminal terminal;

    @Mixin
    private ConnectOptions connect = new ConnectOptions();

    @Mixin
    private OutputOptions output = new OutputOptions();

    @Mixin
    private TimeoutOption timeout = new TimeoutOption();

    @Option(
            names = {"--topic", "-t"},
            paramLabel = "NAME[:N,N]",
            description = "Topic, or some of its partitions. Repeatable.")
    private List<String> topics = new ArrayList<>();

    @ArgGroup(exclusive = true, multiplicity = "1")
    private Before before = new Before();

    /** The new start of the partitions; exactly one option is required. */
    static final class Before {
        @Option(
                names = "--before-offset",
                paramLabel = "OFFSET",
                description = "First offset to keep, or latest to delete all records.")
        @Nullable
        String offset;

        @Option(
                names = "--before-time",
                paramLabel = "TIME",
                description = "Delete records before the first one at or after this time: a date, ms, or P7D.")
        @Nullable
        String time;

        @Option(
                names = "--offset-json-file",
                paramLabel = "FILE",
                description = "JSON file with partitions and their first offsets to keep.")
        @Nullable
        Path file;
    }

    @Option(names = "--dry-run", description = "Only show which records would be deleted.")
    private boolean dryRun;

    /** A partition and its deleted records. {@code -o json} prints exactly these fields. */
    record DeletedRange(String topic, int partition, long earliest, long newEarliest, long records) {}

    /** Creates the command. */
    public DeleteRecordsCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() {
        validate();
        try (Admin admin = connect.admin(timeout.ms())) {
            var offsets = new TopicOffsets(admin, connect.bootstrap());
            Map<TopicPartition, Long> wanted = wanted(offsets);
            Map<TopicPartition, Long> starts = offsets.lookUp(wanted.keySet(), OffsetSpec.earliest());
            Map<TopicPartition, Long> ends = offsets.lookUp(wanted.keySet(), OffsetSpec.latest());
            List<DeletedRange> plan = plan(wanted, starts, ends);
            if (!dryRun) {
                delete(admin, plan);
            }
            print(plan);
        }
        return ExitCode.OK.number();
    }

    private void validate() {
        if (before.file == null && topics.isEmpty()) {
            throw CommandFailure.usage("no topic was specified", "add --topic NAME");
        }
        if (before.file != null && !topics.isEmpty()) {
            throw CommandFailure.usage("--topic cannot be used with --offset-json-file", "remove --topic");
        }
        if (before.offset != null && !before.offset.matches("latest|-1|\\d{1,18}")) {
            throw CommandFailure.usage(
                    "--before-offset " + before.offset + " is not a valid offset",
                    "use a number, or latest to delete all records");
        }
    }

    private Map<TopicPartition, Long> wanted(TopicOffsets offsets) {
        if (before.file != null) {
            return OffsetsFile.read(before.file);
        }
        var wanted = new TreeMap<TopicPartition, Long>(TopicOffsets.BY_NAME);
        topics.forEach(text -> offsets.partitions(text).forEach(p -> wanted.put(p, -1L)));
        if (before.time != null) {
            long time = TimeText.ofOption("--before-time", before.time, InstantSource.system())
                    .toEpochMilli();
            wanted.putAll(offsets.lookUp(wanted.keySet(), OffsetSpec.forTimestamp(time)));
        } else if (before.offset != null && before.offset.matches("\\d+")) {
            long offset = Long.parseLong(before.offset);
            wanted.replaceAll((partition, end) -> offset);
        }
        return wanted;
    }

    private List<DeletedRange> plan(
            Map<TopicPartition, Long> wanted, Map<TopicPartition, Long> starts, Map<TopicPartition, Long> ends) {
        var plan = new ArrayList<DeletedRange>();
        wanted.forEach((p, offset) -> {
            Long start = starts.get(p);
            Long end = ends.get(p);
            if (start == null || end == null) {
                throw CommandFailure.notFound(
                        "no partition " + p + " at " + connect.bootstrap(),
                        "`splashdam topics --list` shows all topics");
            }
            if (offset > end) {
                throw CommandFailure.usage(
                        "offset " + offset + " is greater than the log end offset of " + p + ", which is " + end,
                        "nothing was deleted; use " + end + " or less");
            }
            long first = offset < 0 ? end : Math.max(start, offset);
            plan.add(new DeletedRange(p.topic(), p.partition(), start, first, first - start));
        });
        return plan;
    }

    private void delete(Admin admin, List<DeletedRange> plan) {
        var requested = new HashMap<TopicPartition, RecordsToDelete>();
        plan.stream()
                .filter(t -> t.records() > 0)
                .forEach(t -> requested.put(
                        new TopicPartition(t.topic(), t.partition()), RecordsToDelete.beforeOffset(t.newEarliest())));
        if (!requested.isEmpty()) {
            KafkaFailures.await(admin.deleteRecords(requested).all(), "deleting records", connect.bootstrap());
        }
    }

    private void print(List<DeletedRange> plan) {
        if (output.isJson()) {
            terminal.out().println(Json.line(Map.of("executed", !dryRun, "partitions", plan)));
            return;
        }
        var table = new Table("TOPIC", "PARTITION", "EARLIEST", "NEW-EARLIEST", dryRun ? "TO-DELETE" : "DELETED");
        plan.forEach(t -> table.row(t.topic(), t.partition(), t.earliest(), t.newEarliest(), t.records()));
        table.print(terminal.out());
        if (dryRun) {
            terminal.err().println("nothing was deleted; remove --dry-run to delete the records");
        }
    }
}
