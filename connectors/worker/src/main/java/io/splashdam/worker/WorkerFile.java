package io.splashdam.worker;

import java.io.File;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.stream.Stream;
import org.apache.kafka.connect.cli.ConnectDistributed;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Offers the worker's settings as the file in the command line of Kafka's main class. Iceberg looks there for the settings
 * of its own clients. Only the user of the process can read the file.
 */
final class WorkerFile {
    private static final Logger log = LoggerFactory.getLogger(WorkerFile.class);
    private static final String COMMAND = "sun.java.command";
    private static final String LOGIN_TIMEOUT_MS = "120000";

    private WorkerFile() {}

    /** Returns what removes the file. */
    static AutoCloseable offer(Map<String, String> worker) {
        var settings = new Properties();
        settings.putAll(worker);
        // This id identifies the worker itself.
        settings.remove("client.id");
        if (!worker.getOrDefault("security.protocol", "PLAINTEXT").equals("PLAINTEXT")) {
            // A login takes about ten polls. While its input is quiet, Iceberg polls once in each
            // offset.flush.interval.ms.
            settings.putIfAbsent("socket.connection.setup.timeout.ms", LOGIN_TIMEOUT_MS);
            settings.putIfAbsent("socket.connection.setup.timeout.max.ms", LOGIN_TIMEOUT_MS);
        }
        String before = System.getProperty(COMMAND, "");
        try {
            Path file = Files.createTempFile("splashdam-worker", ".properties").toRealPath();
            OutputStream open = Files.newOutputStream(file);
            // On Linux the file needs no name, so a kill leaves no secrets behind and no cleaner of /tmp removes it.
            Optional<Path> descriptor = descriptorOf(file);
            if (descriptor.isPresent()) {
                Files.delete(file);
            }
            settings.store(open, null);
            System.setProperty(COMMAND, ConnectDistributed.class.getName() + " " + descriptor.orElse(file));
            return () -> {
                System.setProperty(COMMAND, before);
                open.close();
                Files.deleteIfExists(file);
            };
        } catch (IOException e) {
            log.info(
                    "Iceberg's sink needs iceberg.kafka.*, because no temporary file can be written: {}", e.toString());
            return () -> {};
        }
    }

    private static Optional<Path> descriptorOf(Path file) {
        return Stream.ofNullable(new File("/proc/self/fd").listFiles())
                .flatMap(Stream::of)
                .map(File::toPath)
                .filter(link -> pointsTo(link, file))
                .findFirst();
    }

    private static boolean pointsTo(Path link, Path file) {
        try {
            return Files.readSymbolicLink(link).equals(file);
        } catch (IOException closedMeanwhile) {
            return false;
        }
    }
}
