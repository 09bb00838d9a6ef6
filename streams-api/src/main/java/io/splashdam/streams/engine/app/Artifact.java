package io.splashdam.streams.engine.app;

import io.splashdam.streams.engine.kafka.ClientVersion;
import io.splashdam.streams.engine.topology.Profile;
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
    /** The version of Kafka Streams whose API is implemented. */
    static final String API_VERSION = "4.4.0";

    private static final String VERSION_FILE = "kafka/kafka-streams-version.properties";

    /** Only our version file contains this property. */
    private static final String MARKER = "splashdam.version";

    private Artifact() {}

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
        if (!Profile.isKafkaStreams()) {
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
