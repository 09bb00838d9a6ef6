package io.splashdam.pipeline.internal.task;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.splashdam.broker.Broker;
import io.splashdam.broker.Splashdam;
import io.splashdam.pipeline.connector.RetriableFailure;
import io.splashdam.pipeline.internal.metadata.PipelineRecords;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.engine.kafka.KafkaCluster;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.log.OutputTransaction;
import io.splashdam.streams.engine.plan.ProcessingGuarantee;
import java.util.Map;
import org.junit.jupiter.api.Test;

class SourceOffsetsIT {
    @Test
    void anOpenTransactionOfAnotherConnectorDoesNotHideOffsets() throws Exception {
        try (Splashdam broker = Splashdam.inMemory()) {
            LogClient log = KafkaCluster.at(broker.listen(0), Map.of());
            var records = new PipelineRecords(log, "app");
            records.create();
            try (OutputTransaction other = write(log, "other")) {
                await().until(() -> Broker.of(broker).client().highWatermark(records.topic(), 0) > 0);
                try (OutputTransaction own = write(log, "own")) {
                    own.commit();
                }
                SourceOffsets offsets = new SourceOffsets(records, "own");

                assertThatThrownBy(() -> offsets.read(() -> false, 0)).isInstanceOf(RetriableFailure.class);
                other.abort();
                assertThat(offsets.read(() -> true, 0)).isEqualTo(Map.of("file", "7"));
            } finally {
                log.close();
            }
        }
    }

    @Test
    void offsetsKeepTheirText() throws Exception {
        Map<String, String> written = Map.of("a", "", "b", "7 ø", "c", "\"}", "d", "x\\y", "e", "two\nlines");
        try (Splashdam broker = Splashdam.inMemory();
                LogClient log = Embedded.on(broker).unwrap(LogClient.class)) {
            var records = new PipelineRecords(log, "app");
            SourceOffsets.accept(records, "own", written);

            assertThat(new SourceOffsets(records, "own").read(() -> true, 0)).isEqualTo(written);
        }
    }

    private static OutputTransaction write(LogClient log, String connector) {
        OutputTransaction transaction = log.transaction("app", connector, ProcessingGuarantee.EXACTLY_ONCE);
        transaction.open();
        SourceOffsets offsets = new SourceOffsets(new PipelineRecords(log, "app"), connector);
        offsets.put("file", "7");
        offsets.write(transaction, null);
        return transaction;
    }
}
