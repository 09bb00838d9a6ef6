package io.splashdam.app;

import io.splashdam.shell.CommandShell;
import io.splashdam.shell.Terminal;
import io.splashdam.streams.engine.remedy.Audience;
import java.util.Set;
import org.slf4j.helpers.NOP_FallbackServiceProvider;

/** Provides the entry point of all commands. */
public final class Main {
    /** The commands that run a broker or a topology. */
    private static final Set<String> LOGGING =
            Set.of("broker", "connect", "run", "serve", "plan", "print", "recalculate", "demo", "sample", "perf");

    private Main() {}

    /** Runs a command and ends the process with its exit code. */
    public static void main(String[] args) {
        chooseLogging(args.length == 0 ? "" : args[0]);
        System.exit(CommandShell.haltOnError(() -> run(Terminal.system(), args)));
    }

    /** Runs a command and returns its exit code, see {@link io.splashdam.shell.ExitCode}. */
    public static int run(Terminal terminal, String... args) {
        var root = CommandTree.of(terminal, args.length == 0 ? "" : args[0]);
        int exitCode = Audience.TOOL.during(() -> root.execute(args));
        terminal.out().flush();
        return exitCode;
    }

    /**
     * Other commands than {@link #LOGGING} have no log, because they report errors more clearly than Kafka's clients.
     * SPLASHDAM_LOG=on enables it.
     */
    static void chooseLogging(String command) {
        boolean logs = LOGGING.contains(command) || System.getenv("SPLASHDAM_LOG") != null;
        System.getProperties().putIfAbsent("org.slf4j.simpleLogger.log.io.splashdam", "info");
        boolean hasOtherBackEnd = logs && Main.class.getResource("/org/slf4j/simple/SimpleLogger.class") == null;
        if (System.getProperty("slf4j.provider") == null && !hasOtherBackEnd) {
            Class<?> provider = logs ? AdjustableLogging.class : NOP_FallbackServiceProvider.class;
            System.setProperty("slf4j.provider", provider.getName());
            System.setProperty("slf4j.internal.verbosity", "ERROR");
        }
    }
}
