package io.splashdam.connect.jdbc;

import io.splashdam.broker.process.FreePorts;
import io.splashdam.broker.process.Programs;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.awaitility.Awaitility;

/**
 * Runs the PostgreSQL server that is installed on this machine, with its own directory and port. Tests are skipped with
 * a message if there is none.
 */
public final class Postgres implements AutoCloseable {
    private static Postgres shared;

    private final Path bin;
    private final Path directory;
    private final int port;
    private Process server;

    private Postgres(Path bin, Path directory, int port) {
        this.bin = bin;
        this.directory = directory;
        this.port = port;
    }

    public static Postgres start() throws IOException, InterruptedException {
        Path bin = find();
        if (bin == null) {
            return Programs.missing("PostgreSQL server in /usr/lib/postgresql or /usr/local/bin");
        }
        // A directory with links may lack some of the programs.
        Postgres postgres = inNewDirectory(bin.resolve("initdb").toRealPath().getParent());
        run(postgres.asUser(
                "initdb", "-D", postgres.data(), "-U", "splashdam", "-A", "trust", "--no-sync", "-E", "UTF8"));
        postgres.begin();
        return postgres;
    }

    /** Starts a standby of this server. */
    Postgres startStandby() throws IOException, InterruptedException {
        Postgres standby = inNewDirectory(bin);
        String primary = "host=127.0.0.1 user=splashdam port=" + port;
        run(asUser("pg_basebackup", "-D", standby.data(), "-d", primary, "-R", "--checkpoint=fast", "--no-sync"));
        standby.begin();
        return standby;
    }

    private static Postgres inNewDirectory(Path bin) throws IOException, InterruptedException {
        Path directory = Files.createTempDirectory("splashdam-postgres");
        if (isRoot()) {
            run(List.of("chown", "postgres", directory.toString()));
        }
        return new Postgres(bin, directory, FreePorts.next());
    }

    /**
     * Returns a server that all test classes of this process share. It is stopped when the process ends. Tests that
     * stop the server must start their own.
     */
    public static synchronized Postgres shared() throws IOException, InterruptedException {
        if (shared == null) {
            Postgres started = start();
            Runtime.getRuntime().addShutdownHook(new Thread(() -> {
                try {
                    started.close();
                } catch (IOException | InterruptedException e) {
                    System.err.println("the shared PostgreSQL server does not stop: " + e);
                }
            }));
            shared = started;
        }
        return shared;
    }

    /** Returns true if PostgreSQL is installed on this machine. */
    public static boolean isThere() throws IOException {
        return find() != null;
    }

    private static Path find() throws IOException {
        List<Path> found = new ArrayList<>(List.of(Path.of("/usr/local/bin")));
        Path debian = Path.of("/usr/lib/postgresql");
        if (Files.isDirectory(debian)) {
            try (Stream<Path> versions = Files.list(debian)) {
                versions.map(version -> version.resolve("bin")).forEach(found::add);
            }
        }
        return found.stream()
                .filter(path -> Files.isExecutable(path.resolve("initdb")))
                .max(Comparator.naturalOrder())
                .orElse(null);
    }

    private static boolean isRoot() {
        return System.getProperty("user.name").equals("root");
    }

    /** PostgreSQL refuses to run as root. */
    private List<String> asUser(String program, String... words) {
        List<String> command = new ArrayList<>();
        if (isRoot()) {
            command.addAll(List.of("setpriv", "--reuid=postgres", "--regid=postgres", "--clear-groups"));
        }
        command.add(bin.resolve(program).toString());
        command.addAll(Arrays.asList(words));
        return command;
    }

    private String data() {
        return directory.resolve("data").toString();
    }

    private static void run(List<String> command) throws IOException, InterruptedException {
        File output = File.createTempFile("splashdam-postgres", ".out");
        Process process = new ProcessBuilder(command)
                .directory(new File("/tmp"))
                .redirectErrorStream(true)
                .redirectOutput(output)
                .start();
        if (process.waitFor() != 0) {
            throw new IOException(command + ": " + Files.readString(output.toPath()));
        }
        Files.delete(output.toPath());
    }

    /** Starts the server again after {@code end}. */
    public void begin() throws IOException {
        server = new ProcessBuilder(asUser(
                        "postgres",
                        "-D",
                        data(),
                        "-p",
                        Integer.toString(port),
                        "-k",
                        directory.toString(),
                        "--wal_level=logical",
                        "--max_prepared_transactions=2",
                        "-h",
                        "127.0.0.1"))
                .directory(new File("/tmp"))
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                .start();
        Awaitility.await().ignoreExceptions().until(() -> {
            connect().close();
            return true;
        });
    }

    /** Stops the server: {@code fast} aborts open transactions, {@code immediate} simulates a crash. */
    public void stop(String mode) throws IOException, InterruptedException {
        run(asUser("pg_ctl", "-D", data(), "-m", mode, "-w", "stop"));
        server.waitFor();
    }

    public int port() {
        return port;
    }

    public String url() {
        return "jdbc:postgresql://127.0.0.1:" + port + "/postgres";
    }

    /** Creates an empty database, and returns its URL without a user. */
    String newDatabase() throws SQLException {
        String name = "d" + UUID.randomUUID().toString().replace("-", "");
        try (Connection connection = connect()) {
            Tables.execute(connection, "CREATE DATABASE " + name);
        }
        return "jdbc:postgresql://127.0.0.1:" + port + "/" + name;
    }

    public Database database() {
        return Database.at(url(), "splashdam", "");
    }

    public Connection connect() throws SQLException {
        return DriverManager.getConnection(url(), "splashdam", "");
    }

    @Override
    public void close() throws IOException, InterruptedException {
        if (server.isAlive()) {
            stop("immediate");
        }
        run(List.of("rm", "-rf", directory.toString()));
    }
}
