package io.splashdam.streams.embedded;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.Broker;
import io.splashdam.broker.Splashdam;
import java.util.Map;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.Test;

class TopicReaderIT {
    @Test
    void readingBeginsAtTheLogStartOffset() {
        try (Splashdam splashdam = Splashdam.inMemory()) {
            splashdam.client().createTopicIfAbsent("t", 1, Map.of());
            try (var writer = TopicWriter.of(splashdam, "t", Serdes.String(), Serdes.String())) {
                writer.write("deleted", "1", 0);
                writer.write("kept", "2", 0);
            }
            Broker.of(splashdam).client().deleteRecordsBefore("t", 0, 1).join();

            assertThat(TopicReader.latest(splashdam, "t", Serdes.String(), Serdes.String()))
                    .isEqualTo(Map.of("kept", "2"));
        }
    }
}
