package io.splashdam.pipeline.task;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.splashdam.broker.Broker;
import io.splashdam.broker.Splashdam;
import io.splashdam.pipeline.connector.RetriableFailure;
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
            SourceOffsets.createTopic(log, "app");
            try (OutputTransaction other = write(log, "other")) {
                await().until(() -> Broker.of(broker).client().highWatermark(SourceOffsets.topicOf("app"), 0) > 0);
                try (OutputTransaction own = write(log, "own")) {
                    own.commit();
                }
                SourceOffsets offsets = new SourceOffsets("app", "own");

                assertThatThrownBy(() -> offsets.read(log, () -> false, 0)).isInstanceOf(RetriableFailure.class);
                other.abort();
                assertThat(offsets.read(log, () -> true, 0)).isEqualTo(Map.of("file", "7"));
            } finally {
                log.close();
            }
        }
    }

    private static OutputTransaction write(LogClient log, String connector) {
        OutputTransaction transaction = log.transaction("app", connector, ProcessingGuarantee.EXACTLY_ONCE);
        transaction.open();
        SourceOffsets offsets = new SourceOffsets("app", connector);
        offsets.put("file", "7");
        offsets.write(transaction, 0);
        return transaction;
    }
}
