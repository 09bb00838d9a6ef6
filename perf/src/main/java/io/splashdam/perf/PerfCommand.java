package io.splashdam.perf;

import io.splashdam.shell.Terminal;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** Implements {@code splashdam perf}, whose subcommands are the loads. */
@Command(
        name = "perf",
        description = "Measure throughput and latency. Latencies count from the time at which each record was due.",
        footerHeading = "%n",
        footer = {
            "With -o json, the last line on standard output is a JSON object: name, durability, records, seconds,",
            "records_per_s, mb_per_s, p50_us, p95_us, p99_us, p999_us, max_us, cpu_s_per_million, rss_mb and more.",
            "Progress is printed to standard error."
        })
public final class PerfCommand {
    private PerfCommand() {}

    /** Downloads artifacts from Maven repositories. */
    public interface Downloader {
        /** Returns the jars of the artifacts and their dependencies. Maven's settings replace an argument that is null. */
        List<Path> jars(List<String> coordinates, @Nullable URI repository, @Nullable Path cache);
    }

    /** Returns the command with its subcommands. */
    public static CommandLine of(Terminal terminal, Downloader downloader) {
        var root = new CommandLine(new PerfCommand());
        root.addSubcommand(new CompareCommand(terminal, downloader));
        root.addSubcommand(new ProduceLoadCommand(terminal));
        root.addSubcommand(new ConsumeLoadCommand(terminal));
        root.addSubcommand(new LatencyLoadCommand(terminal));
        root.addSubcommand(new TransactionsLoadCommand(terminal));
        root.addSubcommand(new WriterLoadCommand(terminal));
        root.addSubcommand(new StreamsLoadCommand(terminal));
        root.addSubcommand(new NexmarkCommand(terminal, downloader));
        root.addSubcommand(new RestartCommand(terminal));
        root.addSubcommand(new CompactCommand(terminal));
        root.addSubcommand(new ScaleCommand(terminal));
        root.addSubcommand(new SoakCommand(terminal));
        return root;
    }
}
