package io.splashdam.tests.connect;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.stream.IntStream;
import org.apache.kafka.common.config.Config;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.connect.connector.Connector;
import org.apache.kafka.connect.connector.Task;
import org.apache.kafka.connect.data.Schema;
import org.apache.kafka.connect.sink.SinkConnector;
import org.apache.kafka.connect.sink.SinkRecord;
import org.apache.kafka.connect.sink.SinkTask;
import org.apache.kafka.connect.source.SourceConnector;
import org.apache.kafka.connect.source.SourceRecord;
import org.apache.kafka.connect.source.SourceTask;
import org.slf4j.LoggerFactory;

/** Provides a source and a sink that fail, hang or exit on demand. */
public final class TestPlugins {
    static final String STRINGS = "value.converter=org.apache.kafka.connect.storage.StringConverter";
    static final String SOURCE = "connector.class=" + Numbers.class.getName();
    static final String SINK = "connector.class=" + Lines.class.getName();

    private TestPlugins() {}

    static void install(Machine machine, boolean hasServiceFiles) throws IOException {
        Path jar = Files.createDirectories(machine.directory.resolve("plugins")).resolve("test.jar");
        try (var out = new JarOutputStream(Files.newOutputStream(jar))) {
            for (Class<?> type : TestPlugins.class.getNestMembers()) {
                String name = type.getName().replace('.', '/') + ".class";
                out.putNextEntry(new JarEntry(name));
                out.write(Files.readAllBytes(Path.of("target/test-classes", name)));
                if (hasServiceFiles && Connector.class.isAssignableFrom(type)) {
                    out.putNextEntry(new JarEntry(
                            "META-INF/services/" + type.getSuperclass().getName()));
                    out.write(type.getName().getBytes(StandardCharsets.UTF_8));
                }
            }
        }
    }

    static List<String> numbers(int count) {
        return IntStream.range(0, count).mapToObj(Integer::toString).toList();
    }

    /**
     * Writes 0, 1, 2 and so on to {@code topic}, exactly once, until it has written as many as the file "count" says. Its
     * validation fails if the file "down" exists.
     */
    public static final class Numbers extends SourceConnector {
        private Map<String, String> settings;

        @Override
        public void start(Map<String, String> given) {
            settings = given;
        }

        @Override
        public Class<? extends Task> taskClass() {
            return NumbersTask.class;
        }

        @Override
        public List<Map<String, String>> taskConfigs(int max) {
            return List.of(settings);
        }

        @Override
        public ConfigDef config() {
            return new ConfigDef().define("topic", ConfigDef.Type.STRING, ConfigDef.Importance.HIGH, "");
        }

        @Override
        public Config validate(Map<String, String> given) {
            Config result = super.validate(given);
            if (Files.exists(Path.of("down"))) {
                result.configValues().get(0).addErrorMessage("The database is down");
            }
            return result;
        }

        @Override
        public String version() {
            return "1";
        }

        @Override
        public void stop() {}
    }

    public static final class NumbersTask extends SourceTask {
        private static final Map<String, String> PARTITION = Map.of("of", "numbers");
        private String topic;
        private long next;

        @Override
        public void start(Map<String, String> settings) {
            topic = settings.get("topic");
            Map<String, Object> offset = context.offsetStorageReader().offset(PARTITION);
            while (Files.exists(Path.of("count.locked"))) {
                LoggerFactory.getLogger(NumbersTask.class).warn("Waiting for the lock");
                LockSupport.parkNanos(100_000_000);
            }
            next = offset == null ? 0 : (Long) offset.get("next");
            try {
                // Iceberg uses this class, which kafka-clients 4.4 has moved.
                Class.forName("org.apache.kafka.common.utils.AppInfoParser");
            } catch (ClassNotFoundException e) {
                throw new IllegalStateException(e);
            }
        }

        @Override
        public List<SourceRecord> poll() throws InterruptedException {
            Thread.sleep(20);
            try {
                long end = Math.min(
                        next + 10,
                        Long.parseLong("0" + Files.readString(Path.of("count")).strip()));
                List<SourceRecord> records = new ArrayList<>();
                for (; next < end; next++) {
                    records.add(new SourceRecord(
                            PARTITION, Map.of("next", next + 1), topic, 0, Schema.STRING_SCHEMA, Long.toString(next)));
                }
                return records;
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        @Override
        public String version() {
            return "1";
        }

        @Override
        public void stop() {}
    }

    /** Appends the values to {@code file}. It exits if the file "exit" exists, and hangs at its stop if "hang" does. */
    public static final class Lines extends SinkConnector {
        private Map<String, String> settings;

        @Override
        public void start(Map<String, String> given) {
            settings = given;
        }

        @Override
        public Class<? extends Task> taskClass() {
            return LinesTask.class;
        }

        @Override
        public List<Map<String, String>> taskConfigs(int max) {
            return Collections.nCopies(max, settings);
        }

        @Override
        public ConfigDef config() {
            return new ConfigDef().define("file", ConfigDef.Type.STRING, ConfigDef.Importance.HIGH, "");
        }

        @Override
        public Config validate(Map<String, String> given) {
            Config result = super.validate(given);
            if (given.containsKey("login.token")) {
                result.configValues().get(0).addErrorMessage("No access with " + given.get("login.token"));
            }
            return result;
        }

        @Override
        public String version() {
            return "1";
        }

        @Override
        public void stop() {}
    }

    public static final class LinesTask extends SinkTask {
        private Path file;

        @Override
        public void start(Map<String, String> settings) {
            file = Path.of(settings.get("file"));
            while (Files.exists(Path.of(file + ".locked"))) {
                LoggerFactory.getLogger(LinesTask.class).warn("Waiting for the lock");
                LockSupport.parkNanos(100_000_000);
            }
            if (settings.containsKey("password")) {
                var refused = new IllegalStateException("Connection for " + settings.get("password") + " refused");
                LoggerFactory.getLogger(LinesTask.class).error("Cannot log in", refused);
                throw refused;
            }
        }

        @Override
        public void put(Collection<SinkRecord> records) {
            try {
                if (!records.isEmpty() && Files.deleteIfExists(Path.of("exit"))) {
                    // Nothing but the stack shows that this thread works for a plugin.
                    Thread.currentThread().setContextClassLoader(null);
                    System.exit(0);
                }
                for (SinkRecord record : records) {
                    Files.writeString(
                            file, record.value() + "\n", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        @Override
        public String version() {
            return "1";
        }

        @Override
        public void stop() {
            if (Files.exists(Path.of("hang"))) {
                new CompletableFuture<>().join();
            }
        }
    }
}
