package io.splashdam.perf.jars;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Objects;

/** Lists the jars of the programs with which Splashdam is compared. */
public enum KafkaJars {
    /** Apache Kafka's broker, with Log4j. */
    BROKER,

    /** Kafka Streams with its own versions of RocksDB, Jackson and the API of SLF4J, without a logging backend. */
    STREAMS;

    /** The version of Apache Kafka and Kafka Streams. */
    public static final String VERSION = "4.4.0";

    /** Returns the jars of this program. */
    public List<PinnedJar> jars() {
        try (InputStream in = Objects.requireNonNull(KafkaJars.class.getResourceAsStream("kafka-jars.txt"))) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.startsWith("#"))
                    .map(line -> line.split(" ", -1))
                    .filter(columns -> columns[0].contains(name().toLowerCase(Locale.ROOT)))
                    .map(columns -> new PinnedJar(columns[3], Long.parseLong(columns[2]), columns[1]))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
