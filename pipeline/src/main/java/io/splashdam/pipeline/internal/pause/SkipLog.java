package io.splashdam.pipeline.internal.pause;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.pipeline.PipelinePlan.Skip;
import io.splashdam.pipeline.internal.expiry.BrokerRetention;
import io.splashdam.pipeline.internal.metadata.Metadata;
import io.splashdam.pipeline.internal.metadata.MovedOffsets;
import io.splashdam.pipeline.internal.metadata.PipelineRecords;
import io.splashdam.pipeline.internal.metadata.RecordType;
import io.splashdam.pipeline.internal.task.TopicScan;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.operator.FailedRecord;
import io.splashdam.streams.engine.source.LineHeader;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Stores which records users have allowed to be skipped. A decision holds for all processes of the pipeline, after a crash, and
 * whenever the record is read again. Thread-safe.
 */
public final class SkipLog {
    /** Named {@code PART/RECORD}. */
    private static final RecordType<Skip> SKIP = RecordType.of("skip", Skip.class);

    private static final Pattern LINE_NUMBER = Pattern.compile(" (line|row) \\d+(?=$| \\(checksum \\w{2,}\\)$)");

    /** Matches the {@link #name} of a record that is known by its position. */
    private static final Pattern POSITION =
            Pattern.compile("[^/]+/[-0-9a-f]{36}/topic (\\S+), partition (\\d+), offset (\\d+).*");

    private static final int MAX_ERROR_CHARS = 500;

    private final LogClient logClient;
    private final PipelineRecords records;

    /** Keeps a replay from reading all decisions for each record. */
    private volatile Decisions known = new Decisions(-1, Set.of());

    /** Holds the names of the allowed records at a {@linkplain PipelineRecords#version version}. */
    private record Decisions(long version, Set<String> names) {}

    public SkipLog(LogClient logClient, PipelineRecords records) {
        this.logClient = logClient;
        this.records = records;
    }

    public LogClient logClient() {
        return logClient;
    }

    /** Stores a decision, after it has created the topic for the dead letter. */
    void allow(String part, String deadLetterTopic, FailedRecord record, String error) {
        createTopic(deadLetterTopic);
        Metadata change = records.read();
        change.overwrite(SKIP, name(part, record), new Skip(part, shortened(error)));
        change.write();
    }

    /** Cuts a long error after a word, unless that would lose more than half of the allowed length. */
    static String shortened(String error) {
        if (error.length() <= MAX_ERROR_CHARS) {
            return error;
        }
        int space = error.lastIndexOf(' ', MAX_ERROR_CHARS - 1);
        return error.substring(0, space > MAX_ERROR_CHARS / 2 ? space : MAX_ERROR_CHARS - 1) + "…";
    }

    List<Skip> all() {
        return List.copyOf(records.read().all(SKIP).values());
    }

    /** Returns true if there is a decision for the record. The topic for the dead letter then exists. */
    boolean allows(SupervisedPart part, FailedRecord record) {
        boolean isAllowed = allowedNames().contains(name(part.name(), record));
        if (isAllowed) {
            createTopic(part.deadLetterTopic());
        }
        return isAllowed;
    }

    private Set<String> allowedNames() {
        Decisions decisions = known;
        long version = records.version(SKIP);
        if (version != decisions.version()) {
            decisions = new Decisions(version, records.read().all(SKIP).keySet());
            known = decisions;
        }
        return decisions.names();
    }

    /** Lets the decisions apply to the same records in copies of their topics. */
    public void move(MovedOffsets offsets) {
        Metadata stored = records.read();
        Map<String, Skip> skips = stored.all(SKIP);
        // The new name of one record can be the old name of another one.
        skips.keySet().forEach(name -> stored.delete(SKIP, name));
        skips.forEach((name, skip) -> stored.put(SKIP, movedName(name, offsets), skip));
        stored.write();
    }

    private static String movedName(String name, MovedOffsets offsets) {
        Matcher position = POSITION.matcher(name);
        if (!position.matches()) {
            return name;
        }
        var partition = new TopicPartition(position.group(1), Integer.parseInt(position.group(2)));
        long offset = offsets.of(partition, Long.parseLong(position.group(3)));
        return name.substring(0, position.start(3)) + offset + name.substring(position.end(3));
    }

    /** Creates a dead letter topic unless it exists, and returns its name. */
    String createTopic(String deadLetterTopic) {
        Map<String, String> settings =
                BrokerRetention.of(logClient, records.pipelineId()).forNewTopic(LogClient.forEventTimes(Map.of()));
        logClient.createTopicIfAbsent(deadLetterTopic, 1, settings);
        return deadLetterTopic;
    }

    /**
     * Names a line of a file by the file and its content, because an edit moves the other lines, and a recalculation gives them new
     * offsets. Any other record is named by its position. A topic that has been created again has other records at the same offsets.
     */
    public String name(String part, FailedRecord record) {
        if (record.topic().isEmpty()) {
            return part + "/" + withoutLineNumber(record.toString());
        }
        return part + "/" + line(record).orElseGet(() -> logClient.topicId(record.topic()) + "/" + record);
    }

    /** Reads a record from its topic, and returns its name if it is a line of a file. */
    private Optional<String> line(FailedRecord record) {
        if (!record.detail().isEmpty()) {
            return Optional.empty();
        }
        List<Long> ends = new ArrayList<>(Collections.nCopies(record.partition(), 0L));
        ends.add(record.offset() + 1);
        List<String> names = new ArrayList<>();
        new TopicScan(logClient, record.topic()).read(any -> record.offset(), ends, (partition, offset, row) -> {
            String line = LineHeader.describe(LineHeader.find(row.headers()));
            if (line != null) {
                String place = record.topic() + "/" + withoutLineNumber(line);
                names.add(FailedRecord.at(place, row.valueBytes()).toString());
            }
        });
        return names.stream().findFirst();
    }

    /** A place keeps its number if there is no content to tell it from other lines. */
    private static String withoutLineNumber(String place) {
        return LINE_NUMBER.matcher(place).replaceFirst("");
    }
}
