package io.splashdam.streams.engine.task;

import io.splashdam.streams.engine.operator.Operator;
import io.splashdam.streams.engine.operator.RowTopicExtractor;
import io.splashdam.streams.engine.order.PositionHeader;
import io.splashdam.streams.engine.order.WriterHeader;
import io.splashdam.streams.engine.plan.order.CallStages;
import io.splashdam.streams.engine.plan.order.OrderPlan;
import io.splashdam.streams.engine.serde.Codecs;
import io.splashdam.streams.engine.time.EventClock;
import io.splashdam.streams.engine.time.GroupClock;
import io.splashdam.streams.engine.topology.KeyRoute;
import io.splashdam.streams.engine.topology.OperatorKind;
import io.splashdam.streams.engine.topology.ProcessorTopology;
import io.splashdam.streams.engine.topology.SinkNode;
import io.splashdam.streams.engine.topology.SubTopology;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.serialization.Serde;

/** Builds the sinks of one task for its {@link TaskBuilder}. Owned by the thread that runs the task. */
final class SinkBuilder {
    private final ProcessorTopology topology;
    private final SubTopology subTopology;
    private final int partition;
    private final TaskBuilder.Environment environment;
    private final TaskContext context;
    private final JoinPlacement placement;
    private final RecordFormats formats;
    private final OrderPlan order;
    private final CallStages stages;
    private final Map<String, SinkTarget> packed = new HashMap<>();

    SinkBuilder(
            ProcessorTopology topology,
            SubTopology subTopology,
            int partition,
            TaskBuilder.Environment environment,
            TaskContext context,
            JoinPlacement placement) {
        this.topology = topology;
        this.subTopology = subTopology;
        this.partition = partition;
        this.environment = environment;
        this.context = context;
        this.placement = placement;
        this.formats = new RecordFormats(topology, environment, context);
        this.order = environment.order().plan();
        this.stages = order.stages(subTopology.id());
    }

    /** Returns the operator that writes the records of a sink node. */
    Operator build(SinkNode sink) {
        DefaultSerdes serdes = environment.serdes();
        if (sink.topicExtractor() instanceof RowTopicExtractor topics) {
            Serde<?> keySerde = outputKey(sink);
            Serde<?> valueSerde = serdes.outputValue(RequiredSerdes.user(topology, sink.name()), sink.valueSerde());
            return new DynamicTopicSink(sink.name(), context.policy, topics, topic -> {
                RecordFormat format = formats.ofOutput(topic, keySerde, valueSerde);
                return new TopicSink(
                        sink, topic, environment.outputs().topic(topic), format, context.policy, partition);
            });
        }
        String topic = sink.topic();
        List<LocalPartition> local = environment.localPartitions() == null
                ? null
                : environment.localPartitions().of(topic);
        if (local != null && order.isQueued(topic)) {
            local.forEach(each -> each.queueIn(
                    environment.order().sequencer(), stages.of(sink.name()), order.isSequenced(subTopology.id())));
        }
        SinkTarget target = local != null ? new LocalExchange(local, context.meter) : output(sink);
        RecordFormat format = topology.isRepartition(topic)
                ? formats.of(sink.name(), topic, sink.keySerde(), sink.valueSerde())
                : formats.ofOutput(
                        topic,
                        outputKey(sink),
                        serdes.outputValue(RequiredSerdes.user(topology, sink.name()), sink.valueSerde()));
        TopicSink operator = new TopicSink(
                placement.place(sink), formats.topicInLog(topic), target, format, context.policy, partition);
        operator.setPlannedPartitions(environment.hashedPartitions().applyAsInt(topic));
        if (topology.isInserted(topic)) {
            operator.carryOrigins();
        } else if (local == null && topology.isRepartition(topic) && environment.takesReplays()) {
            operator.nameInputs(RecordFormats.inputHeader(topology, environment));
        }
        if (subTopology.sources().get(0).route() instanceof KeyRoute.Sent sent) {
            operator.sendTo(new KeyOwner(sent.hash(), serdes, RequiredSerdes.user(topology, sink.name())));
        }
        if (subTopology.nodes().stream()
                .anyMatch(node ->
                        OperatorKind.FOREIGN_KEY_JOIN.is(node) && sink.parents().contains(node.name()))) {
            operator.keepOrderOfNullKeys();
        }
        if (!format.hasValues()
                && environment.handlers().deadLetterTopic() != null
                && (sink.valueSerde() != null || serdes.value() != null)) {
            operator.keepUnreadValues(
                    Codecs.forTopic(serdes.value(sink.name(), sink.valueSerde()), formats.topicInLog(topic)));
        }
        addOrderHeaders(sink, operator);
        operator.callIfPossible();
        return operator;
    }

    private Serde<?> outputKey(SinkNode sink) {
        return environment
                .serdes()
                .outputKey(RequiredSerdes.user(topology, sink.name()), sink.keySerde(), placement.hasKeysOfStore(sink));
    }

    /** Makes a sink write the position or the writer of each record, if the readers of its topic need that. */
    private void addOrderHeaders(SinkNode sink, TopicSink operator) {
        String topic = sink.topic();
        if (order.hasPositions(topic)) {
            operator.setPositions(
                    environment.order().sequencer(),
                    stages.of(sink.name()),
                    order.addedDepth(subTopology.id(), topic),
                    context.taskProgress.clock().of(sink.name()),
                    topology.isRepartition(topic)
                            ? PositionHeader.NO_WRITER
                            : order.vertex(subTopology.id()).writer(partition));
            if (operator.exchange() == null) {
                operator.passSnapshots(new PassedSnapshot(environment.order().latestSnapshot()));
            }
        } else if (order.namesWriters(topic)) {
            var writer = order.vertex(subTopology.id());
            List<EventClock> clocks = subTopology.sinks().stream()
                    .filter(each -> each.topic().equals(topic) && order.isBehindHolders(subTopology.id()))
                    .map(each -> context.taskProgress.clock().of(each.name()))
                    .toList();
            operator.nameWriter(new WriterHeader(
                    writer.writer(partition), order.claims(writer, topic), () -> GroupClock.oldestHeldMs(clocks)));
        }
    }

    /** Several sinks of a task for one topic must share their blocks. */
    private SinkTarget output(SinkNode sink) {
        String inLog = environment.logTopic().apply(sink.topic());
        return order.hasPositions(sink.topic()) && topology.isRepartition(sink.topic())
                ? packed.computeIfAbsent(
                        inLog,
                        any -> environment
                                .outputs()
                                .topic(
                                        inLog,
                                        order.vertex(subTopology.id()).writer(partition),
                                        environment.order().sequencer().timedPosition()))
                : environment.outputs().topic(inLog);
    }
}
