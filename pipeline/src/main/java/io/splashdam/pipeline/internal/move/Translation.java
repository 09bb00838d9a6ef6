package io.splashdam.pipeline.internal.move;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.pipeline.connector.SourceRecord;
import io.splashdam.pipeline.internal.metadata.MovedOffsets;
import io.splashdam.pipeline.internal.metadata.PipelineRecords;
import io.splashdam.pipeline.internal.metadata.TopicIds;
import io.splashdam.pipeline.internal.move.TopicCopy.Conversion;
import io.splashdam.pipeline.internal.pause.SkipLog;
import io.splashdam.pipeline.internal.provenance.TargetOwner;
import io.splashdam.pipeline.internal.recalculate.FirstOffsets;
import io.splashdam.pipeline.internal.reread.InputTopic;
import io.splashdam.pipeline.internal.runtime.RunBoundaries;
import io.splashdam.pipeline.internal.task.AdoptedRecords;
import io.splashdam.pipeline.internal.task.TopicHistory;
import io.splashdam.pipeline.internal.task.Withdrawal;
import io.splashdam.streams.engine.order.PositionHeader;
import io.splashdam.streams.engine.pipeline.StoredApplication;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Changes what refers to the id of a topic, or to an offset in its history. An offset that is only compared with the present progress
 * needs no change, because that progress keeps its offsets. Used by one thread.
 */
final class Translation implements MovedOffsets {
    private final Map<String, TopicCopy> copies = new HashMap<>();
    private final PositionHeader.Mover positions = new PositionHeader.Mover();
    private final TopicIds topicIds = new TopicIds();

    /** @param all the topics, which have been read */
    Translation(List<TopicCopy> all) {
        for (TopicCopy copy : all) {
            copies.put(copy.name(), copy);
            for (int number = 0; number < copy.placements().size(); number++) {
                for (long writer : copy.writers()) {
                    positions.put(copy.name(), writer, number, copy.placements().get(number)::of);
                }
            }
        }
    }

    @Override
    public long of(TopicPartition partition, long offset) {
        TopicCopy copy = copies.get(partition.topic());
        return copy == null || partition.partition() >= copy.placements().size()
                ? offset
                : copy.placements().get(partition.partition()).of(offset);
    }

    /** Must be called for all topics before any record is converted. */
    void onCreated(TopicCopy copy, String id) {
        topicIds.put(copy.originalId(), id);
    }

    /**
     * Returns the conversion for a topic of the user. Only processed records get other positions, because the unprocessed ones are
     * compared with the positions in stores, commits and repartition topics.
     */
    Conversion ofHistory(ToLongFunction<TopicPartition> firstUnprocessed) {
        return (partition, offset, index, record) -> {
            if (!record.headers().isEmpty() && offset < firstUnprocessed.applyAsLong(partition)) {
                record.setHeaders(positions.move(record.headers(), partition.partition()));
            }
            return TopicHistory.recordOf(partition.partition(), record);
        };
    }

    /** Returns the conversion for an internal topic of an application. */
    Conversion ofInternalTopic(String topic, StoredApplication owner) {
        if (topic.equals(owner.stateTopic()) || topic.equals(owner.id() + StoredApplication.DEFINITIONS)) {
            return (partition, offset, index, record) -> new SourceRecord(
                    partition.partition(),
                    record.timestampMs(),
                    withNewIds(record.keyBytes()),
                    withNewIds(record.valueBytes()),
                    record.headers());
        }
        boolean hasWindows =
                StoredApplication.hasInternalName(owner.id(), topic) && owner.hasWindows(topic, owner.definitions());
        return (partition, offset, index, record) -> {
            if (hasWindows) {
                // The key must not be changed in the buffer of the log.
                record.wrap(record.keyBytes(), record.valueBytes(), record.timestampMs(), record.headers());
                StoredApplication.renumberWindow(record, index + 1);
            }
            return TopicHistory.recordOf(partition.partition(), record);
        };
    }

    private byte @Nullable [] withNewIds(byte @Nullable [] text) {
        return text == null ? null : topicIds.replaceIn(new String(text, UTF_8)).getBytes(UTF_8);
    }

    /** Replaces the pipeline's own records on the new cluster. */
    void copyRecords(PipelineRecords originals, Destination destination) {
        PipelineRecords records = destination.records();
        records.replaceWith(originals, TargetOwner.TYPES_OF_LOG, topicIds::replaceIn);
        new SkipLog(destination.cluster().logClient(), records).move(this);
        Withdrawal withdrawal = new Withdrawal(records);
        for (TopicCopy copy : copies.values()) {
            if (copy.placements().stream().anyMatch(each -> each.beginning() != each.originalBeginning())) {
                String id = topicIds.replaceIn(copy.originalId());
                Map<String, List<Long>> boundaries = RunBoundaries.entriesOf(copy.name(), id, records);
                boundaries.replaceAll((name, offsets) -> of(copy.name(), offsets));
                RunBoundaries.move(boundaries, records);
                FirstOffsets.move(records, copy.name(), id, this);
                AdoptedRecords.move(records, copy.name(), this);
                moveReturns(copy, id, withdrawal);
                new InputTopic(destination.cluster(), records.pipelineId(), copy.name())
                        .setHistoryStart(copy.historyStart());
            }
        }
    }

    private void moveReturns(TopicCopy copy, String id, Withdrawal withdrawal) {
        List<List<Withdrawal.Return>> moved = new ArrayList<>();
        for (List<Withdrawal.Return> returns : withdrawal.returns(id, copy.partitionCount())) {
            var partition = new TopicPartition(copy.name(), moved.size());
            moved.add(returns.stream().map(each -> each.moved(partition, this)).toList());
        }
        if (moved.stream().anyMatch(returns -> !returns.isEmpty())) {
            withdrawal.replace(id, moved);
        }
    }
}
