package io.splashdam.streams.everywhere;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.Broker;
import io.splashdam.broker.Splashdam;
import io.splashdam.broker.record.BatchBuilder;
import io.splashdam.state.changelog.ChangelogReader;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.engine.kafka.KafkaCluster;
import io.splashdam.streams.engine.log.LogClient;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Retention does not wait for a restore. */
class DeletedChangelogIT {
    @TempDir
    Path temp;

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aRestoreHearsWhatIsDeletedMeanwhile(boolean isOverTcp) {
        try (Splashdam splashdam = Splashdam.open(temp)) {
            splashdam.client().createTopicIfAbsent("changelog", 1, Map.of());
            BatchBuilder batch = new BatchBuilder(1 << 10);
            for (byte i = 0; i < 4; i++) {
                batch.begin(ByteBuffer.allocate(1 << 10));
                batch.append(1L, new byte[] {i}, new byte[] {i});
                Broker.of(splashdam).client().append("changelog", 0, batch.build());
            }
            LogClient logClient = isOverTcp
                    ? KafkaCluster.at(splashdam.listen(0), Map.of())
                    : Embedded.on(splashdam).unwrap(LogClient.class);
            logClient.retain();
            try (ChangelogReader changelog = logClient.changelog("changelog", 0)) {
                assertThat(changelog.beginningOffset()).isZero();
                Broker.of(splashdam)
                        .client()
                        .deleteRecordsBefore("changelog", 0, 2)
                        .join();

                List<Byte> keys = new ArrayList<>();
                ChangelogReader.RecordReceiver sink =
                        (time, key, keyAt, keyBytes, value, valueAt, valueBytes) -> keys.add(key[keyAt]);
                assertThat(changelog.read(0, sink)).isEqualTo(ChangelogReader.DELETED);
                assertThat(changelog.beginningOffset()).isEqualTo(2);
                for (long next = 2; next < changelog.endOffset(); ) {
                    next = changelog.read(next, sink);
                }
                assertThat(keys).containsExactly((byte) 2, (byte) 3);
            } finally {
                logClient.close();
            }
        }
    }
}
