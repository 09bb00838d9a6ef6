package io.splashdam.perf;

import io.splashdam.cli.shell.CommandShell;
import io.splashdam.cli.shell.Terminal;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** Provides the entry point of {@code splashdam perf}. */
public final class Main {
    private Main() {}

    /** The command that contains the loads as subcommands. */
    @Command(
            name = "splashdam perf",
            description = "Measure throughput and latency. Latencies count from the time at which each record was due.",
            footerHeading = "%n",
            footer = {
                "With -o json, the last line on standard output is a JSON object: name, durability, records, seconds,",
                "records_per_s, mb_per_s, p50_us, p95_us, p99_us, p999_us, max_us, cpu_s_per_million, rss_mb and more.",
                "Progress is printed to standard error."
            })
    static final class PerfCommand {}

    /** Runs the command and exits the JVM. */
    public static void main(String[] args) {
        System.exit(run(Terminal.system(), args));
    }

    /** Runs a command line to its end. Returns the exit code. */
    public static int run(Terminal terminal, String... args) {
        var root = new CommandLine(new PerfCommand());
        root.addSubcommand(new CompareCommand(terminal));
        root.addSubcommand(new ProduceLoadCommand(terminal));
        root.addSubcommand(new ConsumeLoadCommand(terminal));
        root.addSubcommand(new LatencyLoadCommand(terminal));
        root.addSubcommand(new TransactionsLoadCommand(terminal));
        root.addSubcommand(new StreamsLoadCommand(terminal));
        root.addSubcommand(new NexmarkCommand(terminal));
        root.addSubcommand(new RestartCommand(terminal));
        root.addSubcommand(new CompactCommand(terminal));
        root.addSubcommand(new ScaleCommand(terminal));
        root.addSubcommand(new SoakCommand(terminal));
        int exitCode = CommandShell.configure(root, terminal).execute(args);
        terminal.out().flush();
        return exitCode;
    }
}
