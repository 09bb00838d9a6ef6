package io.splashdam.tests.streams.differential;

import io.splashdam.streams.processor.api.ContextualProcessor;
import io.splashdam.streams.processor.api.Record;
import io.splashdam.streams.state.Stores;
import io.splashdam.streams.state.VersionedKeyValueStore;
import io.splashdam.streams.state.VersionedRecord;
import java.time.Duration;
import java.util.stream.Stream;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Compares versioned stores with those of Kafka Streams: the results of puts, queries of earlier versions, and versions
 * that are too old.
 */
@Tag("scaled")
class VersionedStoreDifferentialIT {
    private static final org.apache.kafka.common.serialization.Serde<String> STRING =
            org.apache.kafka.common.serialization.Serdes.String();
    private static final Inputs MANY = Inputs.USUAL.withSteps(600).withKeys(3);

    /** Puts or deletes each record, then reads the latest version and those around the record's time. */
    static final class Ours extends ContextualProcessor<String, String, String, String> {
        @Override
        public void process(Record<String, String> record) {
            VersionedKeyValueStore<String, String> store = context().getStateStore("versions");
            String key = record.key();
            if (key == null) {
                return;
            }
            StringBuilder seen = new StringBuilder();
            long atMs = record.timestamp();
            String value = record.value();
            if (value != null && value.startsWith("d")) {
                seen.append("deleted ").append(text(store.delete(key, atMs)));
            } else {
                seen.append("put ").append(store.put(key, value, atMs));
            }
            seen.append(" latest ").append(text(store.get(key)));
            for (long back = -30; back <= 300; back += 30) {
                seen.append(" ").append(back).append(":").append(text(store.get(key, atMs - back)));
            }
            context().forward(record.withValue(seen.toString()));
        }

        private static String text(VersionedRecord<String> found) {
            // Kafka Streams does not return the validTo that KIP-889 specifies.
            return found == null ? "-" : found.value() + "@" + found.timestamp();
        }
    }

    static final class Theirs
            extends org.apache.kafka.streams.processor.api.ContextualProcessor<String, String, String, String> {
        @Override
        public void process(org.apache.kafka.streams.processor.api.Record<String, String> record) {
            org.apache.kafka.streams.state.VersionedKeyValueStore<String, String> store =
                    context().getStateStore("versions");
            String key = record.key();
            if (key == null) {
                return;
            }
            StringBuilder seen = new StringBuilder();
            long atMs = record.timestamp();
            String value = record.value();
            if (value != null && value.startsWith("d")) {
                seen.append("deleted ").append(text(store.delete(key, atMs)));
            } else {
                seen.append("put ").append(store.put(key, value, atMs));
            }
            seen.append(" latest ").append(text(store.get(key)));
            for (long back = -30; back <= 300; back += 30) {
                seen.append(" ").append(back).append(":").append(text(store.get(key, atMs - back)));
            }
            context().forward(record.withValue(seen.toString()));
        }

        private static String text(org.apache.kafka.streams.state.VersionedRecord<String> found) {
            // Kafka Streams does not return the validTo that KIP-889 specifies.
            return found == null ? "-" : found.value() + "@" + found.timestamp();
        }
    }

    private static Case versions(String name, Duration retention, Duration segments) {
        return Case.of(
                name,
                b -> {
                    b.addStateStore(org.apache.kafka.streams.state.Stores.versionedKeyValueStoreBuilder(
                            segments == null
                                    ? org.apache.kafka.streams.state.Stores.persistentVersionedKeyValueStore(
                                            "versions", retention)
                                    : org.apache.kafka.streams.state.Stores.persistentVersionedKeyValueStore(
                                            "versions", retention, segments),
                            STRING,
                            STRING));
                    b.<String, String>stream("in")
                            .process(Theirs::new, "versions")
                            .to("out");
                },
                b -> {
                    b.addStateStore(Stores.versionedKeyValueStoreBuilder(
                            segments == null
                                    ? Stores.persistentVersionedKeyValueStore("versions", retention)
                                    : Stores.persistentVersionedKeyValueStore("versions", retention, segments),
                            Serdes.String(),
                            Serdes.String()));
                    b.<String, String>stream("in")
                            .process(Ours::new, "versions")
                            .to("out");
                });
    }

    static Stream<Case> cases() {
        return Stream.of(
                versions("versions, all of them kept", Duration.ofHours(1), null)
                        .with(MANY),
                versions("versions of a moment", Duration.ofMillis(150), Duration.ofMillis(20))
                        .with(MANY),
                versions("versions at the same times", Duration.ofMillis(500), Duration.ofMillis(50))
                        .with(MANY.withTimes(2, 10)),
                versions("versions without history", Duration.ZERO, null).with(MANY),
                versions("versions in one segment", Duration.ofMillis(400), Duration.ofDays(1))
                        .with(MANY.withTimes(20, 600)));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("cases")
    void likeKafkaStreams(Case topology) {
        Oracle.compare(topology);
    }
}
