package io.splashdam.streams.engine.plan.order;

import io.splashdam.streams.engine.topology.ProcessorNode;
import io.splashdam.streams.engine.topology.ProcessorTopology;
import io.splashdam.streams.engine.topology.SourceNode;
import io.splashdam.streams.engine.topology.StoreSerdes;
import io.splashdam.streams.engine.topology.TopologyNode;
import io.splashdam.streams.engine.watermark.CommitMetadata;
import io.splashdam.streams.engine.watermark.WriterTime;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Hashes the lineage of an application: for each topic that it writes, the sources and the stores of held records before that
 * topic. A committed {@link WriterTime} covers only the records on this lineage, so it is committed with the hash
 * (docs/internals/order.md#the-order).
 */
public final class Lineage {
    /** The entry in the metadata of an offset. */
    public static final String ENTRY = CommitMetadata.OF_INPUT + "routes";

    /** Stands for a missing hash. */
    public static final long NONE = -1;

    /** Differs from each hash. */
    private static final long OUTDATED = -2;

    private Lineage() {}

    /** Returns the hash, which is part of the format. It does not depend on generated names of nodes, or on the topics of patterns. */
    static long hash(ProcessorTopology topology, boolean isLocal) {
        Upstream upstream = new Upstream(topology);
        String lineage = topology.subTopologies().stream()
                .flatMap(subTopology -> subTopology.sinks().stream())
                .filter(sink -> sink.topicExtractor() == null)
                .flatMap(sink -> upstream.inTask(List.of(sink))
                        .flatMap(node -> origins(topology, node))
                        .map(origin -> origin + ">" + sink.topic()))
                .distinct()
                .sorted()
                .collect(Collectors.joining(","));
        boolean isInMemory = isLocal && !topology.repartitions().isEmpty();
        return Integer.toUnsignedLong((lineage + (isInMemory ? " local" : "")).hashCode());
    }

    private static Stream<String> origins(ProcessorTopology topology, TopologyNode node) {
        if (node instanceof SourceNode source) {
            Stream<String> topics = source.pattern() == null
                    ? source.topics().stream()
                    : Stream.of(source.pattern().pattern());
            return topics.map(topic -> source.watermarks() == null ? topic : topic + " watermarks");
        }
        List<String> stores = node instanceof ProcessorNode processor ? processor.stores() : List.of();
        return stores.stream()
                .filter(store -> topology.storeSerdes(store).release() != StoreSerdes.Release.AT_ONCE)
                .map(topology::storedName);
    }

    /** Returns the hash with which an offset was committed, or {@link #NONE}. */
    public static long of(CommitMetadata metadata) {
        return metadata.emittedMs().getOrDefault(ENTRY, NONE);
    }

    /** Returns a copy of the metadata whose times no reader uses. */
    public static CommitMetadata outdated(CommitMetadata metadata) {
        return metadata.with(ENTRY, OUTDATED);
    }

    /** Returns true if both hashes exist and are not equal. */
    public static boolean differ(long committed, long planned) {
        return committed != planned && committed != NONE && planned != NONE;
    }
}
