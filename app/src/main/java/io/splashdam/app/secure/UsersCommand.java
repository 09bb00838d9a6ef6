package io.splashdam.app.secure;

import io.splashdam.app.stopped.DataFormat;
import io.splashdam.broker.failure.FailureText;
import io.splashdam.shell.CommandFailure;
import io.splashdam.shell.ConnectOptions;
import io.splashdam.shell.ExitCode;
import io.splashdam.shell.Json;
import io.splashdam.shell.OutputOptions;
import io.splashdam.shell.Table;
import io.splashdam.shell.Terminal;
import io.splashdam.shell.TimeoutOption;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.ScramMechanism;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Implements {@code splashdam users}, which lists, adds and deletes users and changes their passwords. */
@Command(
        name = "users",
        description = "List, add and delete users. A password is valid for SCRAM, PLAIN and HTTP.",
        footerHeading = "%nExamples:%n",
        footer = {
            "  splashdam users --add alice                              # prints a random password",
            "  splashdam users --add alice --save alice.properties      # settings for her clients",
            "  splashdam users --set-password alice --password-stdin < password.txt",
            "  splashdam users --delete alice",
            "  splashdam users --set-password admin --data DIR          # without a login, at the next start",
            "",
            "A new password or a deletion closes the user's connections. The user's ACLs are kept."
        })
public final class UsersCommand implements Callable<Integer> {
    private static final int MAX_PASSWORD_BYTES = 1024;

    private final Terminal terminal;

    @Mixin
    private ConnectOptions connect = new ConnectOptions();

    @Mixin
    private OutputOptions output = new OutputOptions();

    @Mixin
    private TimeoutOption timeout = new TimeoutOption();

    @Option(names = "--list", description = "List the users (default).")
    private boolean isListing;

    @Option(names = "--add", paramLabel = "NAME", description = "Add a user.")
    private @Nullable String added;

    @Option(names = "--set-password", paramLabel = "NAME", description = "Replace the password of a user.")
    private @Nullable String changed;

    @Option(names = "--delete", paramLabel = "NAME", description = "Delete a user.")
    private @Nullable String deleted;

    @Option(names = "--password-stdin", description = "Read the password from standard input instead of creating one.")
    private boolean readsPassword;

    @Option(
            names = "--save",
            paramLabel = "FILE",
            description = "Write the user's client settings to a new file instead of printing the password.")
    private @Nullable Path saved;

    @Option(
            names = "--data",
            paramLabel = "DIR",
            description = "Do not connect. The broker with this data directory sets the password at its next start.")
    private @Nullable Path data;

    private record Row(String user, List<String> mechanisms) {}

    private record Result(String user, @Nullable String password) {}

    /** Creates the command. */
    public UsersCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() {
        String user = added != null ? added : changed;
        validate(user);
        try {
            if (user != null && data != null) {
                setAtNextStart(user, data);
            } else {
                runOnline(user);
            }
        } catch (IOException e) {
            throw new CommandFailure(
                    ExitCode.FAILED,
                    "cannot write the user's file (" + FailureText.of(e) + ")",
                    "check its directory, and repeat the command");
        }
        return ExitCode.OK.number();
    }

    private void validate(@Nullable String user) {
        if (Stream.of(added, changed, deleted).filter(Objects::nonNull).count() > (isListing ? 0 : 1)) {
            throw CommandFailure.usage(
                    "--list, --add, --set-password and --delete are mutually exclusive", "use one of them");
        }
        if (user == null && (readsPassword || saved != null || data != null)) {
            throw CommandFailure.usage(
                    "--password-stdin, --save and --data require a user", "use --add or --set-password");
        }
        if (user != null
                && (!user.matches("[!-~]([ -~]{0,253}[!-~])?")
                        || user.startsWith("User:")
                        || List.of("*", "ANONYMOUS", SettingsText.NODE_USER).contains(user))) {
            throw CommandFailure.usage(
                    "'" + user + "' is reserved or not a valid user name",
                    "use at most 255 ASCII characters, without the prefix User:");
        }
        // Only --add may prepare a new directory. Otherwise the old password would silently stay valid.
        if (changed != null && data != null && !Files.isDirectory(data)) {
            throw CommandFailure.notFound(
                    "--data " + data + " is not a directory", "name the data directory of the broker");
        }
        if (saved != null && Files.exists(saved)) {
            throw new CommandFailure(ExitCode.CONFLICT, "--save " + saved + ": the file exists", "choose another name");
        }
    }

    private void setAtNextStart(String user, Path directory) throws IOException {
        DataFormat.check(directory);
        String password = password();
        save(user, password);
        SecurityFiles.of(directory).addUser(user, password);
        report("the next start of the broker sets the password of", user, password);
    }

    private void runOnline(@Nullable String user) throws IOException {
        try (Admin admin = connect.admin(timeout.ms())) {
            var users = new UsersAdmin(
                    admin,
                    connect.bootstrap(),
                    String.valueOf(connect.clientConfig(Map.of()).get("sasl.mechanism")));
            Map<String, List<ScramMechanism>> existing = users.list();
            checkExistence(existing.keySet());
            if (user != null) {
                String password = password();
                // The file is written first, so that a password that has taken effect is never lost.
                save(user, password);
                users.setPassword(user, password);
                report(added != null ? "added" : "changed the password of", user, password);
            } else if (deleted != null) {
                users.delete(deleted, existing.getOrDefault(deleted, List.of()));
                output.report(terminal, "deleted", List.of(deleted));
            } else {
                print(existing);
            }
        }
    }

    private void checkExistence(Set<String> existing) {
        if (added != null && existing.contains(added)) {
            throw new CommandFailure(
                    ExitCode.CONFLICT,
                    "the user '" + added + "' exists already",
                    "use --set-password for a new password");
        }
        String expected = changed != null ? changed : deleted;
        if (expected != null && !existing.contains(expected)) {
            throw CommandFailure.notFound("there is no user '" + expected + "'", "`splashdam users` lists all");
        }
    }

    private String password() throws IOException {
        if (!readsPassword) {
            return SettingsText.randomPassword();
        }
        byte[] bytes = terminal.in().readNBytes(MAX_PASSWORD_BYTES + 1);
        String password = new String(bytes, StandardCharsets.UTF_8).replaceFirst("\r?\n\\z", "");
        if (password.isEmpty()
                || bytes.length > MAX_PASSWORD_BYTES
                || password.chars().anyMatch(Character::isISOControl)) {
            throw CommandFailure.usage(
                    "standard input does not contain a password",
                    "expected one line of at most " + MAX_PASSWORD_BYTES + " bytes");
        }
        return password;
    }

    /** Copies how this command finds and trusts the broker, but nothing of its own identity. */
    private void save(String user, String password) throws IOException {
        if (saved == null) {
            return;
        }
        Map<String, String> connection = new HashMap<>(Map.of("security.protocol", "SASL_SSL"));
        connect.clientConfig(Map.of()).forEach((key, value) -> {
            if (key.equals("bootstrap.servers")
                    || key.startsWith("ssl.truststore.")
                    || (key + "=" + value).matches("security\\.protocol=SASL_.*|sasl\\.mechanism=SCRAM-.*")) {
                connection.put(key, String.valueOf(value));
            }
        });
        if (data != null && connection.keySet().stream().noneMatch(key -> key.startsWith("ssl.truststore."))) {
            connection.putAll(trustStoreOf(SecurityFiles.of(data)));
        }
        SecurityFiles.writePrivate(saved, SettingsText.client(connection, user, password));
    }

    private static Map<String, String> trustStoreOf(SecurityFiles files) throws IOException {
        return files.has(SecurityFiles.AUTHORITY)
                ? Map.of(
                        "ssl.truststore.type",
                        "PEM",
                        "ssl.truststore.certificates",
                        files.read(SecurityFiles.AUTHORITY))
                : Map.of();
    }

    private void report(String done, String user, String password) {
        String shown = readsPassword || saved != null ? null : password;
        terminal.out()
                .println(
                        output.isJson()
                                ? Json.line(new Result(user, shown))
                                : done + " " + user + (shown == null ? "" : "\npassword: " + shown));
    }

    private void print(Map<String, List<ScramMechanism>> users) {
        List<Row> rows = new ArrayList<>();
        users.forEach((user, mechanisms) -> rows.add(new Row(
                user, mechanisms.stream().map(ScramMechanism::mechanismName).toList())));
        if (output.isJson()) {
            terminal.out().println(Json.line(rows));
            return;
        }
        var table = new Table("USER", "MECHANISMS");
        rows.forEach(row -> table.row(row.user(), String.join(",", row.mechanisms())));
        table.print(terminal.out());
    }
}
