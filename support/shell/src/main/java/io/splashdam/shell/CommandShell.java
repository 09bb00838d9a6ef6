package io.splashdam.shell;

import io.splashdam.broker.failure.Printable;
import io.splashdam.broker.storage.Location;
import io.splashdam.broker.storage.Schemes;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import org.apache.kafka.common.KafkaException;
import picocli.CommandLine;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;

/**
 * Configures all commands in the same way: with {@code --help} and {@code --version}, and with failures that are
 * reported as one line and an exit code.
 */
public final class CommandShell {
    private static final String POM_PROPERTIES = "/META-INF/maven/io.splashdam/splashdam-shell/pom.properties";
    private static final int USAGE_COLUMNS = 110;

    /** Is read early, because no class can be loaded when the heap is full. */
    private static final int FAILED = ExitCode.FAILED.number();

    private CommandShell() {}

    /** Configures a command and its subcommands, and returns {@code root}. */
    public static CommandLine configure(CommandLine root, Terminal terminal) {
        addHelp(root);
        root.registerConverter(Path.class, text -> convert(() -> Schemes.expectDisk("it", Schemes.path(text))));
        root.registerConverter(Location.class, text -> convert(() -> Location.of(text)));
        root.setCaseInsensitiveEnumValuesAllowed(true);
        root.setUsageHelpWidth(USAGE_COLUMNS);
        root.setUsageHelpLongOptionsMaxWidth(USAGE_COLUMNS / 3);
        root.setOut(new PrintWriter(terminal.out(), true, StandardCharsets.UTF_8));
        root.setErr(new PrintWriter(terminal.err(), true, StandardCharsets.UTF_8));
        root.setParameterExceptionHandler((problem, args) -> refuse(problem, terminal));
        root.setExecutionExceptionHandler((thrown, command, parsed) ->
                fail(thrown, command.getCommandSpec().qualifiedName(), terminal));
        root.setExecutionStrategy(CommandShell::runLast);
        return root;
    }

    private static <T> T convert(Supplier<T> conversion) {
        try {
            return conversion.get();
        } catch (IllegalArgumentException e) {
            throw new CommandLine.TypeConversionException(e.getMessage());
        }
    }

    /** Runs a command that has no arguments to parse, and returns its exit code. A failure is reported under {@code name}. */
    public static int runWithoutArguments(String name, Runnable command, Terminal terminal) {
        try {
            command.run();
            return ExitCode.OK.number();
        } catch (Exception e) {
            return fail(e, name, terminal);
        }
    }

    /** Returns the exit code of a command. An {@link Error} ends the process, which other threads would keep alive. */
    public static int haltOnError(IntSupplier command) {
        try {
            return command.getAsInt();
        } catch (Error e) {
            try {
                Thread.currentThread().getUncaughtExceptionHandler().uncaughtException(Thread.currentThread(), e);
            } finally {
                Runtime.getRuntime().halt(FAILED);
            }
            throw e;
        }
    }

    private static int runLast(ParseResult parsed) {
        List<CommandLine> path = parsed.asCommandLineList();
        CommandLine last = path.getLast();
        boolean isHelp = path.stream().anyMatch(each -> each.isUsageHelpRequested() || each.isVersionHelpRequested());
        if (!last.getSubcommands().isEmpty() && !isHelp) {
            throw new ParameterException(last, "no command given");
        }
        return new CommandLine.RunLast().execute(parsed);
    }

    private static void addHelp(CommandLine command) {
        var standard = command.getCommandSpec();
        standard.versionProvider(() -> new String[] {
            "splashdam " + version() + " (Java " + Runtime.version().feature() + ")"
        });
        standard.mixinStandardHelpOptions(true);
        standard.usageMessage().abbreviateSynopsis(true);
        command.getSubcommands().values().forEach(CommandShell::addHelp);
    }

    private static int refuse(ParameterException problem, Terminal terminal) {
        String command = problem.getCommandLine().getCommandSpec().qualifiedName();
        String what = String.valueOf(problem.getMessage()).replaceAll("\\s*[\\r\\n]+\\s*", " ");
        String nearest = nearestCommand(problem);
        terminal.err().println(command + ": " + Printable.line(what) + nearest + "; see `" + command + " --help`");
        return ExitCode.USAGE.number();
    }

    private static String nearestCommand(ParameterException problem) {
        if (problem instanceof CommandLine.UnmatchedArgumentException unmatched) {
            var suggestions = unmatched.getSuggestions();
            return suggestions.isEmpty() ? "" : ", did you mean " + suggestions.get(0) + "?";
        }
        return "";
    }

    private static int fail(Exception thrown, String name, Terminal terminal) {
        if (thrown instanceof ParameterException problem) {
            return refuse(problem, terminal);
        }
        CommandFailure failure = failureOf(thrown);
        terminal.out().flush();
        terminal.err().println(name + ": " + failure.line());
        if (isUnexpected(thrown)) {
            terminal.err().print(stackOf(thrown));
        }
        return failure.exitCode().number();
    }

    private static CommandFailure failureOf(Exception thrown) {
        if (thrown instanceof CommandFailure failure) {
            return failure;
        }
        if (thrown instanceof KafkaException) {
            return KafkaFailures.of(thrown, "the request failed", "the broker");
        }
        String message = String.valueOf(thrown.getMessage());
        return new CommandFailure(ExitCode.FAILED, thrown.getClass().getSimpleName() + ": " + message, "");
    }

    /** Returns whether the exception is a defect of this program. Only these are reported with a stack trace. */
    private static boolean isUnexpected(Exception thrown) {
        return !(thrown instanceof CommandFailure
                || thrown instanceof KafkaException
                || thrown instanceof IOException
                || thrown instanceof UncheckedIOException);
    }

    private static String stackOf(Exception thrown) {
        var text = new StringWriter();
        thrown.printStackTrace(new PrintWriter(text));
        return Printable.lines(text.toString().replace("\tat ", "    at ").replace("\t... ", "    ... "));
    }

    private static String version() {
        var properties = new Properties();
        try (InputStream in = CommandShell.class.getResourceAsStream(POM_PROPERTIES)) {
            if (in != null) {
                properties.load(in);
            }
        } catch (IOException e) {
            return "of unknown version";
        }
        return properties.getProperty("version", "development");
    }
}
