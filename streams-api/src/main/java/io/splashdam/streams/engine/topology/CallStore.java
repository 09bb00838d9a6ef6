package io.splashdam.streams.engine.topology;

import io.splashdam.state.StoreSpec;
import io.splashdam.state.StoreType;
import io.splashdam.state.ValueLayout;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Defines the store for the records that wait for asynchronous calls (docs/internals/design/operators.md). A
 * sub-topology with such a call has one. It belongs to no node, and is not among the
 * {@linkplain ProcessorTopology#storeNames stores of the application}.
 */
public final class CallStore {
    private static final String PREFIX = "KSTREAM-CALLS-";
    private static final Pattern NAME = Pattern.compile(PREFIX + "[0-9]+");

    private CallStore() {}

    static StoreSpec of(int subTopology) {
        return new StoreSpec(PREFIX + subTopology, ValueLayout.PLAIN, true).withType(StoreType.BuiltIn.IN_MEMORY);
    }

    public static boolean hasName(String store) {
        return NAME.matcher(store).matches();
    }

    /** Returns true if a topic is the changelog of such a store of an application. */
    public static boolean isChangelog(String applicationId, String topic) {
        return topic.startsWith(applicationId + "-" + PREFIX)
                && topic.endsWith("-changelog")
                && hasName(topic.substring(applicationId.length() + 1, topic.lastIndexOf('-')));
    }

    public static boolean isCall(TopologyNode node) {
        return node instanceof ProcessorNode processor && processor.operator().isAsynchronous();
    }

    /** Returns the number of asynchronous calls in a topology. */
    public static long count(ProcessorTopology topology) {
        return topology.subTopologies().stream()
                .flatMap(subTopology -> subTopology.nodes().stream())
                .filter(CallStore::isCall)
                .count();
    }

    /**
     * Returns after how many generations of waiting records the present ones are finished, with all their results. A record
     * can wait on the edge before each call, in the call, and on a last edge. The present generation is nearly over.
     */
    public static long generations(ProcessorTopology topology) {
        return 2 * count(topology) + 2;
    }

    /**
     * Returns a negative number that changes if stored calls may belong to other operators or tasks.
     *
     * @param isLocal true for {@code exchange=local}, with which tasks share a store
     */
    public static int layoutOfCalls(ProcessorTopology topology, boolean isLocal) {
        return hash(topology, isLocal, node -> isCall(node) ? node.name() : "") | Integer.MIN_VALUE;
    }

    /** Returns the same for the records that wait on any edge. It is greater than {@link #layoutOfCalls}, which it implies. */
    public static int layoutOfEdges(ProcessorTopology topology, boolean isLocal) {
        return hash(topology, isLocal, node -> node.name() + node.parents() + isCall(node)) & Integer.MAX_VALUE;
    }

    private static int hash(ProcessorTopology topology, boolean isLocal, Function<TopologyNode, String> describe) {
        return topology.subTopologies().stream()
                .filter(subTopology -> !subTopology.isSender())
                .flatMap(subTopology -> subTopology.nodes().stream()
                        .map(describe)
                        .filter(text -> !text.isEmpty())
                        .map(text -> subTopology.id() + " " + text))
                .sorted()
                .collect(Collectors.joining(",", isLocal + ":", ""))
                .hashCode();
    }
}
