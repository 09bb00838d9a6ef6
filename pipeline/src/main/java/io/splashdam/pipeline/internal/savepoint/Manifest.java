package io.splashdam.pipeline.internal.savepoint;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.pipeline.internal.provenance.Provenance;
import io.splashdam.pipeline.internal.reset.Journal;
import io.splashdam.pipeline.internal.task.Withdrawal;
import io.splashdam.streams.engine.log.LogClient.Commit;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Lists the content of an {@link Archive}. It is stored as JSON, so the names are part of the format.
 *
 * @param topicIds of the inputs, the outputs and the dead letters
 * @param provenance what the results of each application come from
 * @param letters the {@link OpenLetters}, by their topics
 * @param letterEnds the end offsets of these topics. Null before format 4
 */
record Manifest(
        long timeMs,
        Map<String, Application> applications,
        Map<String, Output> outputs,
        Map<String, String> topicIds,
        Map<String, Provenance> provenance,
        Map<String, RecordFile> letters,
        @Nullable Map<String, List<Long>> letterEnds) {
    /**
     * @param definitions the entries of the store definitions
     * @param topics the changelogs, and the unread parts of the repartition topics
     * @param grown the topics that keep their records, and get further partitions
     */
    record Application(
            Map<String, String> definitions,
            List<Offset> offsets,
            Map<String, Internal> topics,
            Map<String, Integer> grown) {}

    record Internal(Journal.Topic topic, RecordFile records) {}

    /** @param inCopy the same position among the saved records of the partition, if there are such */
    record Offset(
            String topic,
            int partition,
            Commit commit,
            @Nullable Commit inCopy) {
        TopicPartition input() {
            return new TopicPartition(topic, partition);
        }
    }

    /**
     * @param content null unless the topic is compacted, or its sinks keep a row for each key
     * @param unread null unless an application of the pipeline reads the topic
     * @param keyFields the fields of a value by which the sinks replace rows; empty for the key of a record, or else null
     * @param hasExpired true if the sinks may have rows that are older than the content
     * @param returns the earlier rollbacks of each partition
     */
    record Output(
            List<Long> ends,
            @Nullable RecordFile content,
            @Nullable RecordFile unread,
            @Nullable List<String> keyFields,
            boolean hasExpired,
            List<List<Withdrawal.Return>> returns) {
        /** Returns the end offset of a partition, which is 0 if the partition was added later. */
        long end(int partition) {
            return partition < ends.size() ? ends.get(partition) : 0;
        }

        List<Withdrawal.Return> returnsIn(int partition) {
            return partition >= returns.size() ? List.of() : returns.get(partition);
        }
    }

    /** Describes a file of records. The checksum is a CRC-32C. */
    record RecordFile(String file, long records, long checksum) {}

    Stream<RecordFile> recordFiles() {
        return Stream.of(
                        letters.values().stream(),
                        applications.values().stream()
                                .flatMap(each -> each.topics.values().stream())
                                .map(Internal::records),
                        outputs.values().stream()
                                .flatMap(each ->
                                        Stream.concat(Stream.ofNullable(each.content), Stream.ofNullable(each.unread))))
                .flatMap(files -> files);
    }

    Stream<Offset> offsetsIn(String topic) {
        return applications().values().stream()
                .flatMap(each -> each.offsets().stream())
                .filter(each -> each.topic().equals(topic));
    }
}
