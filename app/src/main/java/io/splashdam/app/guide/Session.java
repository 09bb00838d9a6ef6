package io.splashdam.app.guide;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Runs the commands of a block {@code console} that follows a program. Used by one thread. */
final class Session {
    private static final Pattern RUN = Pattern.compile("java \\w+\\.java((?: --\\S+)*)");
    private static final Pattern SQLITE = Pattern.compile("sqlite3 (\\S+) \"(.*)\"");
    private static final Duration SERVICE_TIMEOUT = Duration.ofSeconds(60);
    private static final long RETRY_MS = 100;

    private final Class<?> program;
    private final Path classes;
    private @Nullable Process service;

    Session(Class<?> program, Path classes) {
        this.program = program;
        this.classes = classes;
    }

    /** Returns the commands with their output. The output of {@code java} is left out where the page leaves it out. */
    String run(String shown) throws IOException, InterruptedException, ReflectiveOperationException, SQLException {
        StringBuilder text = new StringBuilder();
        try {
            for (String step : shown.split("(?m)^(?=\\$ )")) {
                String command = step.substring("$ ".length(), step.indexOf('\n'));
                String expected = step.substring(step.indexOf('\n') + 1);
                String output = executeUntil(command, expected);
                text.append("$ " + command + "\n" + (command.startsWith("java ") && expected.isEmpty() ? "" : output));
            }
        } finally {
            if (service != null) {
                service.toHandle().destroy();
                service.getInputStream().transferTo(System.err);
                service.waitFor();
            }
        }
        return text.toString();
    }

    /** Repeats a command while a service has yet to catch up. */
    private String executeUntil(String command, String expected)
            throws IOException, InterruptedException, ReflectiveOperationException, SQLException {
        long deadlineNs = System.nanoTime() + SERVICE_TIMEOUT.toNanos();
        String output = execute(command);
        while (service != null && !output.equals(expected) && System.nanoTime() < deadlineNs) {
            Thread.sleep(RETRY_MS);
            output = execute(command);
        }
        return output;
    }

    private String execute(String command)
            throws IOException, InterruptedException, ReflectiveOperationException, SQLException {
        Matcher run = RUN.matcher(command);
        if (run.matches()) {
            return runHere(
                    run.group(1).isEmpty()
                            ? new String[0]
                            : run.group(1).strip().split(" "));
        }
        Matcher sqlite = SQLITE.matcher(command);
        if (sqlite.matches()) {
            return query(sqlite.group(1), sqlite.group(2));
        }
        if (command.endsWith(" &")) {
            service = shell("exec " + command.substring(0, command.length() - " &".length()));
            return "";
        }
        Process process = shell(command);
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        if (process.waitFor() != 0 && service == null) {
            throw new IOException(command + " has failed: " + output);
        }
        return output;
    }

    /** Saves the start of a JVM. The other commands of a program end their process. */
    private String runHere(String[] args) throws ReflectiveOperationException {
        var output = new ByteArrayOutputStream();
        PrintStream before = System.out;
        System.setOut(new PrintStream(output, true, UTF_8));
        try {
            program.getMethod("main", String[].class).invoke(null, (Object) args);
        } finally {
            System.setOut(before);
        }
        return output.toString(UTF_8);
    }

    /** Stands for the program {@code sqlite3}, which need not be installed. */
    private static String query(String file, String sql) throws SQLException {
        StringBuilder text = new StringBuilder();
        try (var connection = DriverManager.getConnection("jdbc:sqlite:" + file);
                var statement = connection.createStatement()) {
            var rows = statement.execute(sql) ? statement.getResultSet() : null;
            while (rows != null && rows.next()) {
                List<String> fields = new ArrayList<>();
                for (int i = 1; i <= rows.getMetaData().getColumnCount(); i++) {
                    fields.add(rows.getString(i) == null ? "" : rows.getString(i));
                }
                text.append(String.join("|", fields) + "\n");
            }
        }
        return text.toString();
    }

    private Process shell(String command) throws IOException {
        String options = "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC --enable-native-access=ALL-UNNAMED";
        String compiled = command.replace(program.getSimpleName() + ".java", options + " " + program.getName());
        var builder = new ProcessBuilder("sh", "-c", compiled).redirectErrorStream(true);
        builder.environment().put("CLASSPATH", classes + File.pathSeparator + System.getProperty("java.class.path"));
        builder.environment().merge("PATH", System.getProperty("java.home") + "/bin", (all, java) -> java + ":" + all);
        return builder.start();
    }
}
