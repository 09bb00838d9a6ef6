package io.splashdam.perf.nexmark;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.streams.KeyValue;
import io.splashdam.streams.TopologyTestDriver;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class QueriesTest {
    private static final Serde<byte[]> BYTES = Serdes.ByteArray();
    private static final HexFormat HEX = HexFormat.of();

    /** At this low rate, the events span a minute. They fill several windows, and bidders have several sessions. */
    private static final int EVENTS_PER_SECOND = 100;

    @ParameterizedTest
    @EnumSource
    void theTopologyHasTheResultsOfTheReference(Query query) {
        var job = new NexmarkJob(query, 6_000, 7, EVENTS_PER_SECOND);
        List<String> expected = new ArrayList<>();
        job.computeResults((key, value) -> expected.add(text(key, value)));

        List<String> actual = results(job, outputOf(job));

        assertThat(expected).hasSizeGreaterThanOrEqualTo(5);
        assertThat(actual.stream().sorted().toList())
                .isEqualTo(expected.stream().sorted().toList());
    }

    private static List<KeyValue<byte[], byte[]>> outputOf(NexmarkJob job) {
        try (var driver = new TopologyTestDriver(job.topology(List.of("events"), "results"))) {
            var input = driver.createInputTopic("events", BYTES, BYTES);
            job.generate((topic, timestampMs, key, value) -> input.pipeInput(key, value, timestampMs));
            return driver.createOutputTopic("results", BYTES, BYTES).readKeyValuesToList();
        }
    }

    private static List<String> results(NexmarkJob job, List<KeyValue<byte[], byte[]>> output) {
        if (!job.emitsUpdates()) {
            return output.stream().map(record -> text(record.key, record.value)).toList();
        }
        Map<String, String> last = new HashMap<>();
        for (var record : output) {
            last.compute(
                    HEX.formatHex(record.key),
                    (key, old) -> record.value == null ? null : text(record.key, record.value));
        }
        return List.copyOf(last.values());
    }

    private static String text(byte[] key, byte[] value) {
        return HEX.formatHex(key) + "=" + HEX.formatHex(value);
    }
}
