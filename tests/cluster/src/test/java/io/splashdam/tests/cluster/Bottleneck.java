package io.splashdam.tests.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.process.FreePorts;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Limits one resource of all nodes of a cluster, without needing privileges. */
final class Bottleneck {
    /** Specifies the resource. */
    enum Kind {
        /** A proxy passes 1 MB/s from a broker to each of its followers. */
        NETWORK,
        /** Each node writes 1 MB/s to its segments. Requires Linux and a C compiler. */
        DISK,
        /** The nodes are stopped for 95 % of the time. */
        CPU
    }

    private static final int NS_PER_BYTE = 1_000;

    private final List<AutoCloseable> toClose = new ArrayList<>();

    /** Starts the nodes, and limits the network or the disks. */
    void start(ProcessCluster cluster, Kind kind) throws Exception {
        String library = kind == Kind.DISK ? compileSlowDisk(cluster.directory()) : null;
        for (NodeProcess node : cluster.brokers()) {
            if (kind == Kind.NETWORK) {
                node.addSettings(List.of("advertised.listeners=PLAINTEXT://127.0.0.1:" + proxyFor(node)));
            } else if (kind == Kind.DISK) {
                node.runAt(
                        "127.0.0.1",
                        command -> Stream.concat(Stream.of("env", "LD_PRELOAD=" + library), command.stream())
                                .toList());
            }
        }
        cluster.start();
    }

    /** Limits the CPU until the result is run. The loop also ends with the nodes. */
    Runnable limitCpu(ProcessCluster cluster) throws IOException {
        String pids = cluster.brokers().stream().map(node -> "" + node.pid()).collect(Collectors.joining(" "));
        String script =
                "trap 'kill -CONT %1$s; exit' TERM; while kill -STOP %1$s; do sleep 0.19; kill -CONT %1$s; sleep 0.01; done";
        Process loop = new ProcessBuilder("sh", "-c", script.formatted(pids)).start();
        toClose.add(loop::destroy);
        return loop::destroy;
    }

    private static String compileSlowDisk(Path directory) throws Exception {
        Path source = directory.resolve("slow-disk.c");
        try (var text = Bottleneck.class.getResourceAsStream("/slow-disk.c")) {
            Files.copy(text, source);
        }
        String library = directory.resolve("slow-disk.so").toString();
        Process compiler = new ProcessBuilder("cc", "-shared", "-fPIC", "-o", library, source.toString())
                .inheritIO()
                .start();
        assertThat(compiler.waitFor()).isZero();
        return library;
    }

    private int proxyFor(NodeProcess node) throws IOException {
        var server = new ServerSocket(FreePorts.next());
        toClose.add(server);
        int port = Integer.parseInt(node.address().split(":", -1)[1]);
        inBackground(() -> {
            while (!server.isClosed()) {
                Socket client = server.accept();
                inBackground(() -> {
                    try (client;
                            var broker = new Socket(InetAddress.getLoopbackAddress(), port)) {
                        inBackground(() -> copy(client, broker, 0));
                        copy(broker, client, NS_PER_BYTE);
                    }
                });
            }
        });
        return server.getLocalPort();
    }

    private static void copy(Socket from, Socket to, long nsPerByte) throws IOException {
        to.setTcpNoDelay(true);
        byte[] buffer = new byte[32 << 10];
        for (int count; (count = from.getInputStream().read(buffer)) >= 0; ) {
            LockSupport.parkNanos(count * nsPerByte);
            to.getOutputStream().write(buffer, 0, count);
        }
        to.shutdownOutput();
    }

    /** Represents work with a socket or a pipe. */
    interface Transfer {
        void run() throws IOException;
    }

    /** Runs a transfer until it ends or its other side is closed. */
    static void inBackground(Transfer transfer) {
        Thread thread = new Thread(() -> {
            try {
                transfer.run();
            } catch (IOException closed) {
                // The clients retry, and the test counts what has arrived.
            }
        });
        thread.setDaemon(true);
        thread.start();
    }

    void close() throws Exception {
        for (AutoCloseable each : toClose) {
            each.close();
        }
    }
}
