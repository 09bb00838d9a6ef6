package io.splashdam.streams.embedded;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.Splashdam;
import io.splashdam.streams.engine.log.LogAdmin.OffsetWriter;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.operator.Row;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.LongStream;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EmbeddedOffsetWriterIT {
    private static final long FAR = 5_000_000_000L;

    @Test
    void recordsKeepTheirOffsetsAcrossGapsAndARestart(@TempDir Path data) {
        List<Long> offsets = new ArrayList<>(List.of(3L, 4L, 6L));
        LongStream.range(FAR, FAR + 30_000)
                .filter(offset -> offset % 1_000 != 7)
                .forEach(offsets::add);
        try (Splashdam broker = Splashdam.open(data)) {
            broker.client().createTopic("copy", 2, Map.of());
            OffsetWriter writer =
                    Embedded.on(broker).unwrap(LogClient.class).admin().offsetWriter("copy");
            for (long offset : offsets) {
                writer.append(
                        0,
                        offset,
                        Row.reusable().wrap(null, ("%050d".formatted(offset)).getBytes(UTF_8), 1, List.of()));
            }
            writer.finish(List.of(FAR + 30_002, 9L));
        }

        try (Splashdam broker = Splashdam.open(data);
                var reader = TopicReader.of(broker, "copy", Serdes.String(), Serdes.String())) {
            List<Long> read = new ArrayList<>();
            while (!reader.isAtEnd()) {
                reader.poll(Duration.ZERO).forEach(record -> {
                    assertThat(Long.parseLong(record.value())).isEqualTo(record.offset());
                    read.add(record.offset());
                });
            }
            assertThat(read).isEqualTo(offsets);
            assertThat(broker.client().endOffset("copy", 0)).isEqualTo(FAR + 30_002);
            assertThat(broker.client().endOffset("copy", 1)).isEqualTo(9);
        }
    }
}
