package io.splashdam.streams.engine.task;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class PartitionerSampleTest {
    @Test
    void fnvIsRecognized() {
        // librdkafka chose these partitions with partitioner=fnv1a, its equivalent of Sarama's default.
        String partitions = "03210321031230123012";
        var sample = new PartitionerSample("t");

        for (int i = 0; i < partitions.length(); i++) {
            byte[] key = ("key" + i).getBytes(UTF_8);
            sample.add("key" + i, key, key, partitions.charAt(i) - '0', 4);
        }

        assertThat(sample.toString()).contains("FNV-1a");
    }
}
