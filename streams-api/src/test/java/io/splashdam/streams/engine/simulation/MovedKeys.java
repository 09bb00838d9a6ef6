package io.splashdam.streams.engine.simulation;

import io.splashdam.broker.cluster.TopicPartition;
import io.splashdam.state.StoreSpec;
import io.splashdam.streams.engine.plan.Catalog;
import io.splashdam.streams.engine.plan.ExecutionPlan;
import io.splashdam.streams.engine.plan.KeyFacts;
import io.splashdam.streams.engine.plan.Layout;
import io.splashdam.streams.engine.task.MisplacedKey;
import io.splashdam.streams.engine.topology.KeyRoute;
import io.splashdam.streams.engine.topology.OperatorKind;
import io.splashdam.streams.engine.topology.SourceNode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;

/**
 * Gives some inputs of stores other partitioners and more partitions, from the first record or from a later one. The
 * results must be those of inputs that have not changed (docs/internals/order.md#where-keys-are).
 */
final class MovedKeys {
    /** The numbers of partitions of the changed inputs. */
    private final Map<String, Integer> partitions = new TreeMap<>();

    private final Map<String, ExecutionPlan> earlier = new HashMap<>();
    private int firstRecord = -1;
    private boolean isActive;

    /** Chooses the changes, and returns the input with them. */
    List<SourceRecord> choose(Pipeline pipeline, List<SourceRecord> input, Random random) {
        for (String id : pipeline.applications().keySet()) {
            earlier.put(id, pipeline.plan(id, Map.of(id, pipeline.exchanges(id).get(0))));
            earlier.get(id).topology().subTopologies().stream()
                    .filter(subTopology -> subTopology.nodes().stream().noneMatch(OperatorKind.PROCESSOR::is))
                    .flatMap(subTopology -> subTopology.sources().stream())
                    .filter(source -> source.route() instanceof KeyRoute.Checked)
                    .flatMap(source -> source.topics().stream())
                    .filter(topic -> pipeline.inputs().containsKey(topic) && random.nextInt(4) > 0)
                    .forEach(topic -> partitions.put(topic, pipeline.partitionCount(topic) + random.nextInt(3)));
        }
        firstRecord = random.nextInt(3) == 0 ? 0 : random.nextInt(input.size() + 1);
        pipeline.description().add("keys move to " + partitions + " from record " + firstRecord);
        List<SourceRecord> changed = new ArrayList<>(input.subList(0, firstRecord));
        // No partition begins behind the earlier records, which would make its producer a lagging one.
        long startMs = firstRecord == 0 ? 0 : input.get(firstRecord - 1).logicalTimeMs() + RandomInput.TICK_MS;
        Map<TopicPartition, Long> timesMs = new HashMap<>();
        for (SourceRecord record : input.subList(firstRecord, input.size())) {
            String topic = record.partition().topic();
            TopicPartition to = partitions.containsKey(topic)
                    ? new TopicPartition(topic, random.nextInt(partitions.get(topic)))
                    : record.partition();
            Message old = record.message();
            long timeMs = Math.max(old.timestampMs(), timesMs.containsKey(to) ? 0 : startMs);
            changed.add(new SourceRecord(
                    to, timesMs.merge(to, timeMs, Math::max), Message.of(timeMs, old.keyText(), old.valueText())));
        }
        changed.sort(pipeline.orderOfPositions());
        return changed;
    }

    /** Keeps the first plan until {@link #onMisplaced}. The topics do not grow. */
    void leaveToTasks(Pipeline pipeline) {
        firstRecord = -1;
        partitions.replaceAll((topic, grown) -> pipeline.partitionCount(topic));
    }

    void onMisplaced(MisplacedKey found) {
        if (isActive || firstRecord >= 0 || isEmpty()) {
            throw found;
        }
        isActive = true;
    }

    boolean isEmpty() {
        return partitions.isEmpty();
    }

    /** Changes the topics and returns true if this is the number of the first moved record. */
    boolean beginAt(int record, SimulatedLog log) {
        if (record == firstRecord) {
            isActive = true;
            partitions.forEach(log::growTopic);
        }
        return record == firstRecord;
    }

    Catalog catalog(String id, Pipeline pipeline) {
        if (!isActive) {
            return Catalog.ofNewApplication(pipeline::partitionCount);
        }
        ExecutionPlan plan = earlier.get(id);
        return new Catalog(
                topic -> partitions.getOrDefault(topic, pipeline.partitionCount(topic)),
                Set.of(),
                Layout.NONE,
                null,
                new KeyFacts() {
                    @Override
                    public int tasks(StoreSpec store) {
                        return plan.topology().subTopologies().stream()
                                .filter(subTopology -> subTopology.storesByKey().contains(store.name()))
                                .mapToInt(
                                        subTopology -> plan.tasks().partitions().get(subTopology.id()))
                                .sum();
                    }

                    @Override
                    public Sample unread(SourceNode source, KeyRoute.Hash hash) {
                        return source.topics().stream().anyMatch(partitions::containsKey)
                                ? Sample.OTHER_HASH
                                : Sample.PLACED;
                    }
                });
    }
}
