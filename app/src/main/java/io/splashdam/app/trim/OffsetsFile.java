package io.splashdam.app.trim;

import io.splashdam.shell.PartitionsFile;
import io.splashdam.shell.TopicOffsets;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.common.TopicPartition;

/** Reads the file of Kafka's option {@code --offset-json-file}. The offset -1 stands for the high watermark. */
final class OffsetsFile {
    private static final String EXAMPLE =
            "{\"partitions\": [{\"topic\": \"t\", \"partition\": 0, \"offset\": 10}], \"version\": 1}";

    private OffsetsFile() {}

    static Map<TopicPartition, Long> read(Path path) {
        var file = new PartitionsFile(path, EXAMPLE);
        var offsets = new TreeMap<TopicPartition, Long>(TopicOffsets.BY_NAME);
        file.partitions().forEach((partition, entry) -> {
            if (!entry.path("offset").canConvertToLong()) {
                throw file.invalid("offset is missing in " + entry);
            }
            offsets.put(partition, entry.path("offset").asLong());
        });
        return offsets;
    }
}
