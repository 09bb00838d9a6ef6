package io.splashdam.streams.engine.plan;

import io.splashdam.broker.config.setting.NumericSetting;
import io.splashdam.state.StoreShape;
import io.splashdam.state.StoreSpec;
import io.splashdam.state.StoreType;
import io.splashdam.streams.engine.plan.order.Upstream;
import io.splashdam.streams.engine.stores.StoreTypes;
import io.splashdam.streams.engine.topology.OperatorKind;
import io.splashdam.streams.engine.topology.ProcessorNode;
import io.splashdam.streams.engine.topology.ProcessorTopology;
import io.splashdam.streams.engine.topology.SourceNode;
import io.splashdam.streams.engine.topology.SubTopology;
import io.splashdam.streams.engine.topology.TopologyNode;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Keeps windows open if nothing in the topology needs them to close, so that a late record corrects its window. They stay open as
 * long as their store retains them, and a store without a retention of its own gets {@code windows.open.ms}
 * (docs/internals/design/time.md).
 */
final class OpenWindows {
    /** Is longer than any time, and can still be added to one. */
    private static final long MAX_OPEN_MS = 1L << 60;

    /** The heap has an entry for each segment, and a start and a query visit each. Windows of a day keep their segments. */
    private static final long MIN_SEGMENT_MS = 12 * 3_600_000L;

    private final ProcessorTopology topology;
    private final Upstream upstream;
    private final Map<String, ?> settings;

    private OpenWindows(ProcessorTopology topology, Map<String, ?> settings) {
        this.topology = topology;
        this.upstream = new Upstream(topology);
        this.settings = settings;
    }

    static void apply(Draft draft) {
        Map<String, ?> settings = draft.semantics().serdes().appConfigs();
        long openMs =
                Math.min(MAX_OPEN_MS, NumericSetting.number("windows.open.ms", settings.get("windows.open.ms"), 0));
        if (openMs > 0) {
            draft.replace(new OpenWindows(draft.topology(), settings).keptOpenFor(openMs));
        }
    }

    private ProcessorTopology keptOpenFor(long openMs) {
        Set<String> open = new HashSet<>(topology.storeNames());
        open.removeIf(store -> !topology.storeSerdes(store).closing().isOptional()
                || topology.storeSpec(store).filter(this::canRetain).isEmpty());
        nodesThatCloseWindows().forEach(node -> storesOf(node).forEach(open::remove));
        return topology.withStores(spec -> {
                    // The rows of a ranking are needed as long as its results.
                    String owner = spec.type() instanceof StoreType.Companion of ? of.store() : spec.name();
                    return open.contains(owner) && !hasRetention(owner) ? longer(spec, openMs) : spec;
                })
                .withStoreSerdes((store, serdes) -> open.contains(store)
                        ? serdes.withClosing(serdes.closing().byRetention())
                        : serdes);
    }

    /** The heap has no room for all windows, and a changelog that the broker cuts could not restore them. */
    private boolean canRetain(StoreSpec store) {
        StoreType type = StoreTypes.builtIn(store.type(), settings);
        return hasRetention(store.name())
                ? type != null
                : type == StoreType.BuiltIn.PERSISTENT
                        && store.isLogged()
                        && !store.changelogConfig().containsKey("retention.ms");
    }

    private boolean hasRetention(String store) {
        return topology.storeSerdes(store).closing().hasRetention();
    }

    /** Watermarks say when input is complete, final results follow the end of a window, and a processor sees which windows expire. */
    private Stream<TopologyNode> nodesThatCloseWindows() {
        return topology.subTopologies().stream()
                .flatMap(tasks -> {
                    boolean hasWatermarks = hasWatermarks(tasks);
                    return tasks.nodes().stream().filter(node -> hasWatermarks || needsClosing(node));
                })
                .flatMap(this::withSuppressed);
    }

    private static boolean needsClosing(TopologyNode node) {
        return OperatorKind.SUPPRESS_UNTIL_CLOSE.is(node)
                || (node instanceof ProcessorNode own && own.operator().isCustom());
    }

    private boolean hasWatermarks(SubTopology tasks) {
        return upstream.of(tasks.sources()).anyMatch(node -> node instanceof SourceNode in && in.watermarks() != null);
    }

    /** Returns a node and, if it suppresses windows, the nodes back to the stream from which its table comes. */
    private Stream<TopologyNode> withSuppressed(TopologyNode node) {
        return OperatorKind.SUPPRESS_UNTIL_CLOSE.is(node)
                ? upstream.upTo(List.of(node), OperatorKind.TO_STREAM::is)
                : Stream.of(node);
    }

    private static List<String> storesOf(TopologyNode node) {
        return node instanceof ProcessorNode processor ? processor.stores() : List.of();
    }

    private static StoreSpec longer(StoreSpec store, long openMs) {
        StoreShape shape = store.shape();
        long retentionMs = Math.min(MAX_OPEN_MS, shape.retentionMs()) + openMs;
        return store.withShape(new StoreShape(
                shape.kind(),
                Math.max(shape.retentionMs(), retentionMs),
                Math.max(shape.segmentMs(), MIN_SEGMENT_MS),
                shape.retainsDuplicates()));
    }
}
