package io.splashdam.streams.engine.plan;

import io.splashdam.streams.engine.plan.order.InputWait;
import io.splashdam.streams.engine.plan.order.OrderPlan;
import io.splashdam.streams.engine.plan.order.Upstream;
import io.splashdam.streams.engine.topology.OperatorKind;
import io.splashdam.streams.engine.topology.ProcessorNode;
import io.splashdam.streams.engine.topology.ProcessorTopology;
import io.splashdam.streams.engine.topology.Repartition;
import io.splashdam.streams.engine.topology.SinkNode;
import io.splashdam.streams.engine.topology.SourceNode;
import io.splashdam.streams.engine.topology.SubTopology;
import io.splashdam.streams.engine.topology.TopologyNode;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The last pass of the {@link Planner}: refuses a plan that could give wrong results. */
final class Validation {
    private Validation() {}

    /** Throws a {@link StartFailure} with the first problem and its remedy, if there is one. */
    static void check(ExecutionPlan plan, Catalog catalog) {
        checkSettings(plan);
        if (plan.topology().hasWatermarks()) {
            checkWatermarks(plan);
        }
        if (plan.semantics().isByTime()) {
            checkOrder(plan);
            plan.tasks().expectKeysInOneTask(plan.topology(), catalog.partitionCount());
        }
    }

    private static void checkSettings(ExecutionPlan plan) {
        Semantics semantics = plan.semantics();
        if (plan.topology().hasTimers()
                && plan.exchange() == ExchangeMode.TOPIC
                && !plan.topology().repartitions().isEmpty()) {
            throw new StartFailure(
                    "With exchange=topic, timers could overtake the records in the repartition topics of application "
                            + semantics.applicationId() + "; set exchange=packed");
        }
        if (semantics.inputWaitMs() == InputWait.UNLIMITED && !semantics.keepsOrder(plan.exchange(), plan.topology())) {
            throw new StartFailure("backfill=true requires processing.order=time, but application "
                    + semantics.applicationId()
                    + " has arrival, which exchange=topic and max.task.idle.ms=-1 imply too;"
                    + " change one of these settings");
        }
    }

    /** A packed exchange ignores the producer's partitioner. The operators of the DSL cannot tell (docs/internals/order.md#exchanges). */
    static void checkPartitioner(Draft draft, ExchangeMode exchange) {
        if (exchange != ExchangeMode.PACKED || !draft.semantics().hasOwnPartitioner()) {
            return;
        }
        ProcessorTopology topology = draft.topology();
        boolean placesKeys = draft.mayRewrite() && draft.catalog().exchange() != ExchangeMode.TOPIC;
        Set<String> affected = topology.subTopologies().stream()
                .filter(subTopology ->
                        !placesKeys || subTopology.nodes().stream().anyMatch(Validation::isProcessorWithStore))
                .flatMap(subTopology -> subTopology.sources().stream())
                .flatMap(source -> source.topics().stream())
                .filter(topic -> topology.isRepartition(topic) && !topology.isInserted(topic))
                .collect(Collectors.toSet());
        for (SubTopology subTopology : topology.subTopologies()) {
            for (TopologyNode node : subTopology.nodes()) {
                if (node instanceof SinkNode sink && sink.partitioner() == null && affected.contains(sink.topic())) {
                    throw new StartFailure("The stores behind " + sink.topic() + " may rely on partitioner.class or"
                            + " partitioner.ignore.keys, which would not apply to that topic. Repartition with"
                            + " Repartitioned.streamPartitioner, or set exchange=topic and processing.order=arrival");
                }
            }
        }
    }

    private static boolean isProcessorWithStore(TopologyNode node) {
        return OperatorKind.PROCESSOR.is(node)
                && !((ProcessorNode) node).stores().isEmpty();
    }

    private static void checkWatermarks(ExecutionPlan plan) {
        ProcessorTopology topology = plan.topology();
        if (plan.semantics().guarantee() != ProcessingGuarantee.EXACTLY_ONCE) {
            throw new StartFailure(
                    "With processing.guarantee=at_least_once, a crash can keep a watermark without the records before it, which"
                            + " are then lost as late; set exactly_once_v2, or remove Consumed.withWatermarks");
        }
        if (plan.exchange() == ExchangeMode.TOPIC && !topology.repartitions().isEmpty()) {
            throw new StartFailure("With exchange=topic, watermarks do not pass the repartition topics "
                    + topology.repartitions().stream().map(Repartition::topic).toList() + "; set exchange=packed");
        }
        OrderPlan packed = OrderPlan.alone(plan.semantics().applicationId(), false, topology);
        for (String store : topology.storeNames()) {
            if (!topology.storeSerdes(store).windows().isEmpty()) {
                repartitionsBefore(topology, store)
                        .filter(topic -> !packed.hasPositions(topic))
                        .filter(topic ->
                                packed.before(topic).stream().anyMatch(part -> packed.watermarkBoundMs(part) >= 0))
                        .forEach(topic -> checkReturningWatermarks(plan, store, topic));
            }
        }
    }

    private static Stream<String> repartitionsBefore(ProcessorTopology topology, String store) {
        List<TopologyNode> writers = topology.subTopologies().stream()
                .flatMap(subTopology -> subTopology.nodes().stream())
                .filter(node -> node instanceof ProcessorNode user && user.mayWrite(List.of(store)))
                .toList();
        return new Upstream(topology)
                .of(writers)
                .flatMap(node -> node instanceof SourceNode source ? source.topics().stream() : Stream.empty())
                .filter(topology::isRepartition);
    }

    /** The reader of a topic that leads back learns too late what is held before that topic. */
    private static void checkReturningWatermarks(ExecutionPlan plan, String store, String topic) {
        boolean isHeld =
                !new Upstream(plan.topology()).holdersBefore(List.of(topic)).isEmpty();
        if (isHeld || plan.exchange().hasTopics()) {
            throw new StartFailure("Store " + plan.topology().storeLabel(store) + " gets records through " + topic
                    + ", which leads back to the tasks that it comes from, so that their watermark would overtake these records; "
                    + (isHeld ? "remove the operator or withTtl that holds them, or " : "set exchange=local, or ")
                    + "repartition() the other input of the join or merge too");
        }
    }

    private static void checkOrder(ExecutionPlan plan) {
        SortedSet<String> conflicts = plan.tasks().order().conflicts();
        if (!conflicts.isEmpty()) {
            throw new StartFailure(
                    "The results of application " + plan.semantics().applicationId()
                            + " would depend on which task is faster, because " + conflicts.first()
                            + ". To allow such results, as Kafka Streams does, set processing.order=arrival");
        }
    }
}
