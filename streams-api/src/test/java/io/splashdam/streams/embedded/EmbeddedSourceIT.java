package io.splashdam.streams.embedded;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.Broker;
import io.splashdam.broker.Splashdam;
import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.broker.local.LocalClient;
import io.splashdam.broker.record.BatchBuilder;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.log.RecordSource;
import io.splashdam.streams.engine.log.SourceBatch;
import io.splashdam.streams.engine.plan.ProcessingGuarantee;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EmbeddedSourceIT {
    @TempDir
    Path temp;

    /**
     * An application that was stopped for longer than the retention time continues at the log start offset, as on a
     * cluster.
     */
    @Test
    void passesOverWhatHasBeenDeletedBeforeItWasRead() {
        try (Splashdam splashdam = Splashdam.open(temp);
                RecordSource source =
                        Embedded.on(splashdam).unwrap(LogClient.class).source(ProcessingGuarantee.EXACTLY_ONCE)) {
            LocalClient client = Broker.of(splashdam).client();
            client.createTopicIfAbsent("in", 1, Map.of());
            source.assign(new TopicPartition("in", 0), 0);
            BatchBuilder batch = new BatchBuilder(1 << 10);
            for (byte i = 0; i < 3; i++) {
                batch.begin(ByteBuffer.allocate(1 << 10));
                batch.append(1L, null, new byte[] {i});
                client.append("in", 0, batch.build());
            }
            client.deleteRecordsBefore("in", 0, 2).join();

            int records = 0;
            long next = 0;
            for (SourceBatch read = source.poll(0); next < 3; read = source.poll(0)) {
                if (read != null) {
                    records += read.records().count();
                    next = read.nextOffset();
                }
            }
            assertThat(records).isEqualTo(1);
        }
    }
}
