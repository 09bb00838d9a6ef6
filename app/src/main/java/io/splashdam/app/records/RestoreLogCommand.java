package io.splashdam.app.records;

import io.splashdam.app.stopped.StoredLog;
import io.splashdam.shell.CommandFailure;
import io.splashdam.shell.ConnectOptions;
import io.splashdam.shell.ExitCode;
import io.splashdam.shell.Json;
import io.splashdam.shell.KafkaFailures;
import io.splashdam.shell.OutputOptions;
import io.splashdam.shell.Terminal;
import io.splashdam.shell.TimeoutOption;
import io.splashdam.shell.Words;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.Callable;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Implements {@code splashdam restore-log}, which produces the records in the directory of a log to a topic. */
@Command(
        name = "restore-log",
        description = {
            "Append the records of a log that was set aside to a topic, with their keys, headers and timestamps.",
            "They get new offsets. Aborted and unfinished transactions are left out. The directory is not changed."
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  splashdam restore-log --topic orders data/set-aside/20270114T093000Z/orders-0",
            "",
            "Create the topic first. Restore only one replica of a partition, and only once."
        })
public final class RestoreLogCommand implements Callable<Integer> {
    private static final int MAX_REQUEST_BYTES = 100 << 20;

    private final Terminal terminal;

    @Parameters(paramLabel = "DIR", description = "The directory of the log, such as orders-0.")
    private Path directory = Path.of("");

    @Option(
            names = {"--topic", "-t"},
            required = true,
            paramLabel = "NAME",
            description = "The topic that gets the records.")
    private String topic = "";

    @Option(
            names = {"--partition", "-p"},
            paramLabel = "N",
            description = "Its partition (default: the number in the name of the directory).")
    private @Nullable Integer partition;

    @Option(
            names = "--from-offset",
            paramLabel = "N",
            description = "Leave out earlier records. The first segment may have some that delete-records has deleted.")
    private long fromOffset;

    @Option(names = "--skip-damaged", description = "Restore what can be read, even if parts of the log cannot.")
    private boolean skipsDamaged;

    @Mixin
    private ConnectOptions connect = new ConnectOptions();

    @Mixin
    private OutputOptions output = new OutputOptions();

    @Mixin
    private TimeoutOption timeout = new TimeoutOption();

    /** The result, as JSON shows it. */
    record Result(String topic, int partition, long records, long unreadableBytes) {}

    /** Creates the command. */
    public RestoreLogCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() {
        Result result;
        try {
            result = restore(open(), partition());
        } catch (IOException e) {
            throw CommandFailure.unreadable(directory, e, "check its name and permissions");
        } catch (KafkaException e) {
            throw KafkaFailures.of(e, "sending to '" + topic + "'", connect.bootstrap());
        }
        terminal.out()
                .println(
                        output.isJson()
                                ? Json.line(result)
                                : "restored " + Words.count(result.records(), "record") + " to " + topic + "-"
                                        + result.partition());
        return ExitCode.OK.number();
    }

    private StoredLog open() throws IOException {
        var log = new StoredLog(directory);
        if (!log.hasSegments()) {
            throw CommandFailure.notFound(directory + " has no segments", "specify the directory of one partition");
        }
        if (log.unreadableBytes() > 0 && !skipsDamaged) {
            throw new CommandFailure(
                    ExitCode.FAILED,
                    log.unreadableBytes() + " bytes in " + directory + " are damaged or incomplete",
                    "choose another replica, or add --skip-damaged");
        }
        return log;
    }

    private int partition() {
        String name = String.valueOf(directory.toAbsolutePath().normalize().getFileName());
        if (partition != null ? partition < 0 : !name.matches(".+-\\d{1,9}")) {
            throw CommandFailure.usage("the partition for " + name + " is not known", "add --partition with 0 or more");
        }
        return partition != null ? partition : Integer.parseInt(name.substring(name.lastIndexOf('-') + 1));
    }

    private Result restore(StoredLog log, int target) throws IOException {
        connect.requireListener();
        Map<String, Object> defaults = Map.of(
                "max.block.ms",
                timeout.ms(),
                "enable.metrics.push",
                "false",
                "max.request.size",
                MAX_REQUEST_BYTES,
                "buffer.memory",
                (long) MAX_REQUEST_BYTES);
        try (var producer = new KafkaProducer<>(
                connect.clientConfig(defaults), new ByteArraySerializer(), new ByteArraySerializer())) {
            if (producer.partitionsFor(topic).size() <= target) {
                throw CommandFailure.notFound(
                        "there is no partition " + topic + "-" + target, "add partitions, or use --partition");
            }
            var sender = new RecordSender(producer, false);
            log.forEach(record -> {
                if (record.offset() >= fromOffset && !sender.hasFailed()) {
                    sender.send(StoredLog.copy(record, topic, target));
                }
            });
            Exception failure = sender.finish();
            if (failure != null) {
                throw KafkaFailures.of(failure, "restoring to '" + topic + "'", connect.bootstrap());
            }
            return new Result(topic, target, sender.sent(), log.unreadableBytes());
        }
    }
}
