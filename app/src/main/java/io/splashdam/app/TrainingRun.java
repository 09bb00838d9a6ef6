package io.splashdam.app;

import io.splashdam.shell.Terminal;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PipedInputStream;
import java.io.PipedOutputStream;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Scanner;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Runs the most frequent commands once while Java records the classes that they load. Later starts read these classes
 * from an archive, which is faster. The launcher runs this program after a build; it has no other use.
 *
 * <pre>
 *   broker ─► ready ─► create, produce, consume, list ─► console ─► SIGTERM ─► demo ─► three nodes ─► ready
 * </pre>
 */
final class TrainingRun {
    private static final PrintStream DISCARD =
            new PrintStream(OutputStream.nullOutputStream(), true, StandardCharsets.UTF_8);

    private static final long TIMEOUT_MS = 60_000;
    private static final long CLUSTER_TIMEOUT_MS = 15_000;

    private TrainingRun() {}

    /**
     * Runs the commands and exits.
     *
     * @param args a directory for the data of the brokers, which the caller deletes
     */
    public static void main(String[] args) throws IOException, InterruptedException {
        haltAfterTimeout();
        Main.chooseLogging("broker");
        Node broker = Node.start("--data", args[0] + "/single", "--listen", "127.0.0.1:0", "--console", "127.0.0.1:0");
        String ready = broker.output().nextLine();
        String bootstrap = ready.replaceAll("ready kafka=(\\S+).*", "$1");
        command("", "topics", "--create", "--topic", "training", "--bootstrap", bootstrap);
        command("hello\n", "produce", "--topic", "training", "--bootstrap", bootstrap);
        command(
                "",
                "consume",
                "--topic",
                "training",
                "--from-beginning",
                "-e",
                "--group",
                "g",
                "--bootstrap",
                bootstrap);
        command("", "topics", "--describe", "--bootstrap", bootstrap);
        command("", "groups", "--describe", "--all-groups", "-o", "json", "--bootstrap", bootstrap);
        openConsole(ready.replaceAll(".* console=(\\S+).*", "$1"));
        // Javadoc would warn about an import from sun.misc.
        sun.misc.Signal.raise(new sun.misc.Signal("TERM"));
        broker.thread().join();
        Main.run(new Terminal(InputStream.nullInputStream(), DISCARD, DISCARD), "demo");
        if (!System.getProperty("os.name").startsWith("Windows")) {
            startCluster(args[0]);
        }
        System.exit(0);
    }

    /** The user's command waits for this run, and the launchers have no tool that could limit its time on each system. */
    private static void haltAfterTimeout() {
        CompletableFuture.delayedExecutor(TIMEOUT_MS, TimeUnit.MILLISECONDS, Runnable::run)
                .execute(() -> Runtime.getRuntime().halt(1));
    }

    private record Node(Thread thread, Scanner output) {
        static Node start(String... options) throws IOException {
            var out = new PipedOutputStream();
            var lines = new Scanner(new PipedInputStream(out), StandardCharsets.UTF_8);
            var terminal = new Terminal(
                    InputStream.nullInputStream(), new PrintStream(out, true, StandardCharsets.UTF_8), DISCARD);
            String[] args =
                    Stream.concat(Stream.of("broker"), Stream.of(options)).toArray(String[]::new);
            var thread = new Thread(() -> Main.run(terminal, args), "broker");
            thread.start();
            return new Node(thread, lines);
        }
    }

    private static void startCluster(String data) throws IOException {
        String quorum = "1@" + freeAddress() + ",2@" + freeAddress() + ",3@" + freeAddress();
        List<Node> nodes = new ArrayList<>();
        for (String id : List.of("1", "2", "3")) {
            nodes.add(Node.start(
                    "--data",
                    data + '/' + id,
                    "--listen",
                    freeAddress(),
                    "--node-id",
                    id,
                    "--quorum",
                    quorum,
                    "--console",
                    "127.0.0.1:0"));
        }
        // Another program may have taken a port. The classes so far are still worth an archive.
        CompletableFuture.runAsync(
                        () -> nodes.forEach(node -> node.output().hasNextLine()),
                        Thread.ofPlatform().daemon()::start)
                .completeOnTimeout(null, CLUSTER_TIMEOUT_MS, TimeUnit.MILLISECONDS)
                .join();
    }

    private static String freeAddress() throws IOException {
        try (var socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return "127.0.0.1:" + socket.getLocalPort();
        }
    }

    /** Uses a socket, so that the archive does not grow by an HTTP client. */
    private static void openConsole(String url) throws IOException {
        for (String path : List.of("/", "/api/status", "/api/overview", "/api/topics")) {
            try (var socket = new Socket("127.0.0.1", URI.create(url).getPort())) {
                String request = "GET " + path + " HTTP/1.0\r\nHost: 127.0.0.1\r\n\r\n";
                socket.getOutputStream().write(request.getBytes(StandardCharsets.UTF_8));
                socket.getInputStream().transferTo(DISCARD);
            }
        }
    }

    private static void command(String input, String... args) {
        var in = new ByteArrayInputStream(input.getBytes(StandardCharsets.UTF_8));
        Main.run(new Terminal(in, DISCARD, DISCARD), args);
    }
}
