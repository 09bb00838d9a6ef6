package io.splashdam.streams.embedded;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.Broker;
import io.splashdam.broker.Splashdam;
import io.splashdam.broker.record.BatchView;
import io.splashdam.broker.record.Compression;
import io.splashdam.streams.engine.operator.Row;
import io.splashdam.streams.engine.plan.ProcessingGuarantee;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CompressionChoiceIT {
    @ParameterizedTest
    @CsvSource({"false, producer, ZSTD", "true, producer, NONE", "true, zstd, ZSTD"})
    void aBrokerWithClientsUsesZstdOnlyIfTheTopicSaysSo(boolean hasListener, String type, Compression expected) {
        try (Splashdam splashdam = Splashdam.inMemory()) {
            if (hasListener) {
                splashdam.listen(0);
            }
            splashdam.client().createTopic("out", 1, Map.of("compression.type", type));
            Row row = Row.reusable();
            row.key().wrapBytes(null);
            row.value().wrapBytes(new byte[10_000]);
            try (var transaction =
                    new EmbeddedLog(splashdam).transaction("app", "0", ProcessingGuarantee.AT_LEAST_ONCE)) {
                transaction.topic("out").append(0, row.reuse(System.currentTimeMillis(), List.of(), null));
                transaction.commit();
            }

            try (var reader = Broker.of(splashdam).client().reader("out", 0, 0)) {
                var batch = new BatchView();
                ByteBuffer batches = reader.poll(1 << 20, 0);
                batch.wrap(batches, batches.position());
                assertThat(Compression.of(batch.compressionId())).isEqualTo(expected);
            }
        }
    }
}
