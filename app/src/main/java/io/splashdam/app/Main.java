package io.splashdam.app;

import io.splashdam.shell.Terminal;
import java.util.Set;

/** Provides the entry point of all commands. */
public final class Main {
    /** The commands that run a broker or a topology. */
    private static final Set<String> LOGGING = Set.of("broker", "run", "demo", "sample", "perf");

    private Main() {}

    /** Runs a command and ends the process with its exit code. */
    public static void main(String[] args) {
        if (args.length == 0 || !LOGGING.contains(args[0])) {
            silenceClients();
        }
        System.exit(run(Terminal.system(), args));
    }

    /** Runs a command and returns its exit code, see {@link io.splashdam.shell.ExitCode}. */
    public static int run(Terminal terminal, String... args) {
        int exitCode = CommandTree.of(terminal, args.length == 0 ? "" : args[0]).execute(args);
        terminal.out().flush();
        return exitCode;
    }

    /**
     * Disables the log of Kafka's clients, because the commands report errors more clearly. SPLASHDAM_LOG=on enables
     * it.
     */
    private static void silenceClients() {
        if (System.getenv("SPLASHDAM_LOG") == null && System.getProperty("slf4j.provider") == null) {
            System.setProperty("slf4j.provider", "org.slf4j.helpers.NOP_FallbackServiceProvider");
            System.setProperty("slf4j.internal.verbosity", "ERROR");
        }
    }
}
