package io.splashdam.s3;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;

import io.splashdam.broker.backup.DurableFiles;
import io.splashdam.broker.process.FreePorts;
import io.splashdam.broker.process.JavaCommand;
import io.splashdam.broker.process.Soak;
import io.splashdam.broker.storage.BucketLocation;
import io.splashdam.broker.storage.Location;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Runs an S3 server behind a {@link Relay} until the JVM ends, and lets the locations of this JVM use it. It is SeaweedFS in the
 * profile {@code soak}, if {@code .ci/install --soak} has installed it, and otherwise s3proxy. {@code -Ds3.server=NAME} chooses.
 */
public final class S3Server {
    private static final String KEY = "splashdam";
    private static final String SECRET = "splashdam-secret";
    private static final Path ROOT = root();
    private static final Path WEED = ROOT.resolve("target/seaweedfs/bin/weed");
    private static S3Server shared;

    private final int port = FreePorts.next();
    private final Relay relay = new Relay(port);
    private final Process process;
    private final AtomicInteger buckets = new AtomicInteger();

    private S3Server() throws IOException {
        Path directory = Files.createTempDirectory("s3-server");
        boolean prefersSeaweed = Soak.size(100, 0) > 0 && Files.exists(WEED);
        boolean isSeaweed = System.getProperty("s3.server", prefersSeaweed ? "seaweedfs" : "s3proxy")
                .equals("seaweedfs");
        process = new ProcessBuilder(isSeaweed ? seaweed(directory) : s3proxy(directory))
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("server.log").toFile())
                .start();
        Runtime.getRuntime().addShutdownHook(new Thread(() -> stop(directory)));
        System.setProperty("aws.accessKeyId", KEY);
        System.setProperty("aws.secretAccessKey", SECRET);
        System.setProperty("aws.region", "us-east-1");
        useRelay(true);
        await().atMost(Duration.ofMinutes(2))
                .ignoreExceptions()
                .untilAsserted(() -> newBucket().resolve("probe").write(new byte[1]));
    }

    /** Returns the server, which is available. */
    public static synchronized S3Server shared() {
        try {
            shared = shared != null ? shared : new S3Server();
            shared.relay.setAvailable(true);
            return shared;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Path root() {
        Path directory = Path.of("").toAbsolutePath();
        while (!Files.exists(directory.resolve("mvnw"))) {
            directory = directory.getParent();
        }
        return directory;
    }

    private List<String> s3proxy(Path directory) throws IOException {
        Path settings = Files.writeString(directory.resolve("s3proxy.properties"), """
        s3proxy.endpoint=http://127.0.0.1:%d
        s3proxy.authorization=aws-v2-or-v4
        s3proxy.identity=%s
        s3proxy.credential=%s
        jclouds.provider=transient
        """.formatted(port, KEY, SECRET));
        String jar = ROOT.resolve("connectors/s3/target/s3proxy/s3proxy.jar").toString();
        return JavaCommand.withClassPath(jar, "-Xmx1g", "org.gaul.s3proxy.Main", "--properties", settings);
    }

    private List<String> seaweed(Path directory) throws IOException {
        Path identities = Files.writeString(directory.resolve("s3.json"), """
        {"identities": [{"name": "test", "actions": ["Admin", "Read", "Write", "List"],
          "credentials": [{"accessKey": "%s", "secretKey": "%s"}]}]}""".formatted(KEY, SECRET));
        List<String> command = new ArrayList<>(List.of(
                WEED.toString(),
                "server",
                "-dir=" + directory,
                "-ip=127.0.0.1",
                "-master.telemetry=false",
                "-master.volumeSizeLimitMB=256",
                "-volume.max=1000",
                "-s3",
                "-s3.config=" + identities,
                "-s3.port=" + port,
                "-s3.port.iceberg=0"));
        for (String name : List.of(
                "master.port",
                "master.port.grpc",
                "volume.port",
                "volume.port.grpc",
                "filer.port",
                "filer.port.grpc",
                "s3.port.grpc")) {
            command.add("-" + name + "=" + FreePorts.next());
        }
        return command;
    }

    private void stop(Path directory) {
        try {
            process.destroyForcibly().waitFor();
            DurableFiles.deleteTree(directory);
        } catch (IOException | InterruptedException e) {
            // The JVM is ending.
        }
    }

    /** With false, this JVM bypasses the relay, so that it can measure or check while the relay refuses other processes. */
    public void useRelay(boolean isUsed) {
        System.setProperty("aws.endpointUrlS3", "http://127.0.0.1:" + (isUsed ? relay.port() : port));
    }

    public Relay relay() {
        return relay;
    }

    /** Returns the variables with which another process uses this server, through the relay. */
    public Map<String, String> environment() {
        return Map.of(
                "AWS_ENDPOINT_URL",
                "http://127.0.0.1:" + relay.port(),
                "AWS_ACCESS_KEY_ID",
                KEY,
                "AWS_SECRET_ACCESS_KEY",
                SECRET,
                "AWS_REGION",
                "us-east-1");
    }

    /** Creates an empty bucket. Its {@code toString} is {@code s3://NAME}. */
    public BucketLocation newBucket() {
        S3Location bucket = new S3Location("bucket-" + buckets.incrementAndGet(), "");
        try {
            Server.call(bucket, s3 -> s3.createBucket(request -> request.bucket(bucket.bucket())));
            return bucket;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the objects below a folder whose paths match, by these paths. */
    public static SortedMap<String, Location> objects(Location folder, String regex) throws IOException {
        SortedMap<String, Location> found = new TreeMap<>();
        for (Location each : folder.list(Location.ANY_DEPTH, any -> true)) {
            if (each.isFile() && each.relativeTo(folder).matches(regex)) {
                found.put(each.relativeTo(folder), each);
            }
        }
        return found;
    }

    /** Returns the lines of all {@link #objects}. */
    public static List<String> lines(Location folder, String regex) throws IOException {
        List<String> lines = new ArrayList<>();
        for (Location each : objects(folder, regex).values()) {
            lines.addAll(new String(each.read(), UTF_8).lines().toList());
        }
        return lines;
    }

    /** Copies the {@link #objects} to a directory, for example for DuckDB, and returns that directory. */
    public static Path download(Location folder, String regex, Path directory) throws IOException {
        for (var each : objects(folder, regex).entrySet()) {
            each.getValue().copyTo(Location.of(directory.resolve(each.getKey())));
        }
        return directory;
    }
}
