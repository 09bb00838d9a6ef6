package io.splashdam.streams.engine.app;

import io.splashdam.streams.engine.kafka.ClientVersion;
import io.splashdam.streams.engine.topology.Relocation;
import io.splashdam.streams.errors.StreamsException;
import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.util.Collections;
import java.util.Properties;

/**
 * Describes the artifact that contains these classes: {@code splashdam-streams-api}, or {@code kafka-streams}, in
 * which the API has the package names of Kafka Streams.
 */
public final class Artifact {
    /** True if the API has been relocated to the package names of Kafka Streams. */
    public static final boolean IS_RELOCATED = Relocation.IS_RELOCATED;

    /** The default of {@code commit.interval.ms} for exactly-once processing. */
    public static final long EXACTLY_ONCE_COMMIT_INTERVAL_MS = 100;

    /** The defaults of this artifact. The relocated one has those of Kafka Streams. */
    public static final Defaults DEFAULTS = IS_RELOCATED
            ? new Defaults("at_least_once", 30_000, 10L << 20)
            : new Defaults("exactly_once_v2", EXACTLY_ONCE_COMMIT_INTERVAL_MS, 16L << 20);

    /** The version of Kafka Streams whose API is implemented. */
    static final String API_VERSION = "4.4.0";

    private static final String VERSION_FILE = "kafka/kafka-streams-version.properties";

    /** Only our version file contains this property. */
    private static final String MARKER = "splashdam.version";

    private Artifact() {}

    /** Holds the defaults that differ between the artifacts. */
    public record Defaults(String guarantee, long commitIntervalMs, long cacheBytes) {}

    /**
     * Checks that the other libraries on the class path are compatible.
     *
     * @throws StreamsException if kafka-clients is too old, or the relocated artifact finds Kafka Streams beside
     *     itself
     */
    public static void checkClassPath() {
        if (!ClientVersion.IS_SUPPORTED) {
            throw new StreamsException("The version of kafka-clients is too old; expected 3.9 or newer");
        }
        if (!IS_RELOCATED) {
            return;
        }
        try {
            for (URL file : Collections.list(Artifact.class.getClassLoader().getResources(VERSION_FILE))) {
                expectOurs(file);
            }
        } catch (IOException e) {
            throw new StreamsException("Cannot read " + VERSION_FILE, e);
        }
    }

    private static void expectOurs(URL file) throws IOException {
        Properties version = new Properties();
        try (InputStream in = file.openStream()) {
            version.load(in);
        }
        if (!version.containsKey(MARKER)) {
            throw new StreamsException("Apache's kafka-streams is on the class path beside Splashdam's (" + file
                    + "); exclude org.apache.kafka:kafka-streams from the dependency that brings it");
        }
    }
}
