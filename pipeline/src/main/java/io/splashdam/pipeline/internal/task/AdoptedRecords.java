package io.splashdam.pipeline.internal.task;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.splashdam.pipeline.connector.SourceRecord;
import io.splashdam.pipeline.internal.metadata.Metadata;
import io.splashdam.pipeline.internal.metadata.MovedOffsets;
import io.splashdam.pipeline.internal.metadata.PipelineRecords;
import io.splashdam.pipeline.internal.metadata.RecordType;
import io.splashdam.pipeline.internal.metadata.RestoredTopic;
import io.splashdam.pipeline.internal.remedy.PipelineRemedies;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.source.LineHeader;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.zip.CRC32C;
import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.jspecify.annotations.Nullable;

/**
 * Says which sources have written the first records of a topic, which have no {@linkplain LineHeader#markOf marks}. A reader of the
 * history gets these records with the marks that they would have. It is stored as JSON, so the names are part of the format. Immutable.
 *
 * @param ends the offset after the last of these records in each partition
 * @param writersByFile the ids of the writers by the names of their files, if the topic has several writers
 * @param writerOfLines the id of the writer of the other lines of files, or empty
 * @param writerOfOthers the id of the writer of the records without a line, or empty if they may be from others
 * @param unclearSources the names of the sources whose records cannot all be told from those of other writers
 */
public record AdoptedRecords(
        String topicId,
        List<Long> ends,
        Map<String, String> writersByFile,
        String writerOfLines,
        String writerOfOthers,
        Set<String> unclearSources) {
    /** Named by the topic. */
    private static final RecordType<AdoptedRecords> TYPE = RecordType.of("adopted", AdoptedRecords.class);

    private static final AdoptedRecords NONE = new AdoptedRecords("", List.of(), Map.of(), "", "", Set.of());

    /** A source numbers its own readings from 1, and never gets this far. */
    private static final int FIRST_READING = 1 << 30;

    /**
     * Names the line or row of a record.
     *
     * @param file the name without its directory
     */
    public record Line(String file, int number) {
        /** Returns null if the record is not from a file. */
        public static @Nullable Line of(SourceRecord record) {
            String place = LineHeader.describe(LineHeader.find(record.headers()));
            int numberAt = place == null ? -1 : place.lastIndexOf(' ') + 1;
            if (place == null || !place.substring(numberAt).matches("[0-9]{1,9}")) {
                return null;
            }
            String file = place.substring(0, place.lastIndexOf(' ', numberAt - 2));
            return new Line(file, Integer.parseInt(place.substring(numberAt)));
        }

        /** Returns the id in the mark of the record. Its upper half is a hash of the file, and its lower half is the number. */
        public long id() {
            CRC32C hash = new CRC32C();
            hash.update(file.getBytes(UTF_8));
            return ((FIRST_READING | (hash.getValue() & (FIRST_READING - 1))) << Integer.SIZE) + number;
        }
    }

    /** Returns an object that changes no record if the topic has none without marks, or has been created again. */
    public static AdoptedRecords of(LogClient logClient, PipelineRecords records, String topic) {
        Metadata stored = records.read();
        return stored.get(TYPE, topic)
                .filter(adopted -> {
                    String presentId = logClient.partitionCount(topic) < 0 ? "" : logClient.topicId(topic);
                    return adopted.topicId.equals(presentId) || RestoredTopic.isIn(stored, presentId);
                })
                .orElse(NONE);
    }

    /** Gives the records of a topic the offsets that they have in its copy. */
    public static void move(PipelineRecords records, String topic, MovedOffsets offsets) {
        records.read()
                .update(TYPE, List.of(topic), (any, adopted) -> adopted.moved(topic, offsets))
                .write();
    }

    private AdoptedRecords moved(String topic, MovedOffsets offsets) {
        List<Long> moved = offsets.of(topic, ends);
        return new AdoptedRecords(topicId, moved, writersByFile, writerOfLines, writerOfOthers, unclearSources);
    }

    /** Says why a new reading of a source would repeat records, if it would. */
    public Optional<String> obstacle(String source, String topic) {
        return Optional.of("its records from before the upgrade cannot be told from those of other writers of topic "
                        + topic
                        + ", so they would count twice. If the sources still have all records, delete that topic, and then use "
                        + PipelineRemedies.RECALCULATE_ALL)
                .filter(any -> unclearSources.contains(source));
    }

    /** Returns a record of the topic with its mark, if it is one of the adopted records. */
    public SourceRecord marked(SourceRecord record, long offset) {
        int partition = record.partition();
        if (partition >= ends.size() || offset >= ends.get(partition) || LineHeader.markOf(record.headers()) != null) {
            return record;
        }
        Line line = Line.of(record);
        if (line == null) {
            return writerOfOthers.isEmpty() ? record : record.with(LineHeader.ofMark(writerOfOthers));
        }
        String writer = writersByFile.getOrDefault(line.file(), writerOfLines);
        return writer.isEmpty() ? record : withMark(record, writer + Long.toString(line.id(), Character.MAX_RADIX));
    }

    private static SourceRecord withMark(SourceRecord record, String mark) {
        List<Header> headers = new ArrayList<>(record.headers());
        headers.replaceAll(header -> header.key().equals(LineHeader.KEY)
                ? new RecordHeader(
                        LineHeader.KEY,
                        LineHeader.marked(mark, new String(header.value(), UTF_8))
                                .getBytes(UTF_8))
                : header);
        return new SourceRecord(record.partition(), record.timestampMs(), record.key(), record.value(), headers);
    }
}
