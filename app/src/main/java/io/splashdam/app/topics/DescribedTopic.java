package io.splashdam.app.topics;

import java.util.List;
import java.util.Map;

/** A topic in the output of {@code --describe}. {@code -o json} prints exactly these fields. */
record DescribedTopic(
        String topic,
        String topicId,
        int partitionCount,
        int replicationFactor,
        boolean internal,
        Map<String, String> configs,
        List<DescribedPartition> partitions) {

    /** A partition. {@code leader} is -1 if the partition has no leader. */
    record DescribedPartition(int partition, int leader, List<Integer> replicas, List<Integer> isr) {
        boolean isUnderReplicated() {
            return isr.size() < replicas.size();
        }

        boolean isUnavailable() {
            return leader < 0;
        }
    }
}
