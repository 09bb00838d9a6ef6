package io.splashdam.pipeline.internal.task;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.operator.FailedRecord;
import io.splashdam.streams.engine.operator.Row;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.apache.kafka.common.header.Header;
import org.jspecify.annotations.Nullable;

/** Knows the dead letters that a source has committed in earlier readings of its input. Used by the thread of its task. */
final class EarlierLetters {
    /** Further letters are not known, so they may be written again. */
    private static final int MAX_LETTERS = 100_000;

    private final LogClient logClient;

    private final String source;

    /** Null until the first question. */
    private @Nullable Set<FailedRecord> letters;

    EarlierLetters(LogClient logClient, String source) {
        this.logClient = logClient;
        this.source = source;
    }

    /** Returns true if the topic has a letter of this source with the same place and content. */
    boolean contains(String topic, FailedRecord record) {
        if (letters == null) {
            letters = read(topic);
        }
        return letters.contains(record);
    }

    /** Lets the next question read the topic again. */
    void forget() {
        letters = null;
    }

    /** Connectors write their letters to the first partition. */
    private Set<FailedRecord> read(String topic) {
        Set<FailedRecord> found = new HashSet<>();
        List<Long> ends = List.of(logClient.endOffset(new TopicPartition(topic, 0)));
        new TopicScan(logClient, topic).read(any -> 0, ends, (partition, offset, row) -> {
            if (found.size() < MAX_LETTERS && header(row, "connector.name").equals(source)) {
                found.add(FailedRecord.at(header(row, "place"), row.valueBytes()));
            }
        });
        return found;
    }

    private static String header(Row row, String name) {
        for (Header header : row.headers()) {
            if (header.key().equals(DeadLetters.PREFIX + name) && header.value() != null) {
                return new String(header.value(), StandardCharsets.UTF_8);
            }
        }
        return "";
    }
}
