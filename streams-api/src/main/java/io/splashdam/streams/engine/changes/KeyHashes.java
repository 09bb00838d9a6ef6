package io.splashdam.streams.engine.changes;

import io.splashdam.state.StoreType;
import io.splashdam.streams.engine.operator.Field;
import io.splashdam.streams.engine.operator.KeyPrefixPartitioner;
import io.splashdam.streams.engine.operator.Row;
import io.splashdam.streams.engine.operator.SerdeOutage;
import io.splashdam.streams.engine.operator.UnreadableRecord;
import io.splashdam.streams.engine.operator.foreignkey.ForeignKeyNodes;
import io.splashdam.streams.engine.operator.foreignkey.SubscriptionMessage;
import io.splashdam.streams.engine.operator.window.IdHeader;
import io.splashdam.streams.engine.plan.ExecutionPlan;
import io.splashdam.streams.engine.plan.order.Upstream;
import io.splashdam.streams.engine.serde.Codec;
import io.splashdam.streams.engine.serde.Codecs;
import io.splashdam.streams.engine.serde.StandardCodecs;
import io.splashdam.streams.engine.task.DefaultSerdes;
import io.splashdam.streams.engine.task.IdPartitioner;
import io.splashdam.streams.engine.task.JoinPlacement;
import io.splashdam.streams.engine.task.KeyOwner;
import io.splashdam.streams.engine.task.PartitionHash;
import io.splashdam.streams.engine.topology.KeyRoute;
import io.splashdam.streams.engine.topology.ProcessorNode;
import io.splashdam.streams.engine.topology.ProcessorTopology;
import io.splashdam.streams.engine.topology.SinkNode;
import io.splashdam.streams.engine.topology.SourceNode;
import io.splashdam.streams.engine.topology.TopologyNode;
import java.nio.ByteBuffer;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.jspecify.annotations.Nullable;

/** Finds out from a plan which bytes of a serialized key decide its task. Used by one thread. */
final class KeyHashes {
    private final ProcessorTopology topology;
    private final String applicationId;
    private final DefaultSerdes serdes;
    private final Upstream upstream;
    private final JoinPlacement joins;

    /**
     * Describes the keys at a node.
     *
     * @param hash that by which they have reached their task
     * @param windowBytes how many bytes at their end are not hashed
     * @param plain the serde of the other bytes, if there is such an end
     */
    private record Keys(
            KeyRoute.Hash hash, int windowBytes, @Nullable Serde<?> plain) {}

    KeyHashes(ExecutionPlan plan) {
        this.topology = plan.topology();
        this.applicationId = plan.semantics().applicationId();
        this.serdes = plan.semantics().serdes();
        this.upstream = new Upstream(topology);
        this.joins = new JoinPlacement(
                topology,
                serdes,
                topic -> plan.tasks().repartitionPartitionCounts().getOrDefault(topic, 0));
    }

    /** Returns the function that gives the task for the {@linkplain io.splashdam.streams.engine.topology.KeyLayout#recordKey record key} of an entry. */
    ToIntFunction<ByteBuffer> ofStore(String store, int tasks) {
        if (topology.storeSpec(store).orElseThrow().type() instanceof StoreType.Companion of) {
            return ofStore(of.store(), tasks);
        }
        return owner(
                keysFrom(parent(writer(store))),
                topology.storeSerdes(store).key(),
                topology.changelogTopic(applicationId, store),
                tasks);
    }

    /** Returns the same for the keys in the repartition topic of a source. */
    ToIntFunction<ByteBuffer> ofTopic(SourceNode source, int tasks) {
        Keys keys = keysFrom(source);
        if (source.route() instanceof KeyRoute.Received received) {
            // These are the bytes of the producers.
            return converting(
                    received.hash(),
                    source.keySerde(),
                    received.input().topics().get(0),
                    0,
                    tasks);
        }
        return owner(keys, isById(source) ? Serdes.ByteArray() : source.keySerde(), keys.hash.topic(), tasks);
    }

    /** Returns the function that gives the key of {@link #ofTopic} for a row of that topic. */
    Function<Row, Field> hashedKeys(SourceNode source) {
        return isById(source) ? row -> Field.of(IdHeader.digestOf(row), StandardCodecs.BYTE_ARRAY) : Row::key;
    }

    /** Returns the tasks for the left keys in the subscriptions that a sink of {@link #subscribing} writes. */
    ToIntFunction<ByteBuffer> ofLeftKeys(SinkNode subscribing, int tasks) {
        Keys keys = keysFrom(parent(subscribing));
        SinkNode responses = sinks().filter(sink -> sink.partitioner() == ForeignKeyNodes.TO_LEFT_ROW
                        && subscribing(sink).equals(subscribing))
                .findFirst()
                .orElseThrow();
        return owner(keys, responses.keySerde(), keys.hash.topic(), tasks);
    }

    /** Returns the sink for the subscriptions of the foreign-key join to which a node belongs. */
    SinkNode subscribing(TopologyNode node) {
        return sinks().filter(sink -> sink.valueSerde() instanceof SubscriptionMessage.MessageSerde
                        && sink.parents().contains(node.name()))
                .findFirst()
                .orElseGet(() -> subscribing(parent(node)));
    }

    /** Returns a node whose records fill a store: the receiver of subscriptions, or a writer, or a join with its buffer. */
    TopologyNode writer(String store) {
        Predicate<ProcessorNode> isReceiver = node -> parent(node) instanceof SourceNode source
                && source.valueSerde() instanceof SubscriptionMessage.MessageSerde;
        return topology.subTopologies().stream()
                .flatMap(subTopology -> subTopology.nodes().stream())
                .flatMap(node ->
                        node instanceof ProcessorNode user && user.stores().contains(store)
                                ? Stream.of(user)
                                : Stream.empty())
                .max(Comparator.comparing(isReceiver::test).thenComparing(node -> node.mayWrite(List.of(store))))
                .orElseThrow();
    }

    private boolean isById(SourceNode source) {
        return parent(source) instanceof SinkNode sink && sink.partitioner() instanceof IdPartitioner;
    }

    private Keys keysFrom(TopologyNode node) {
        if (node instanceof SourceNode source) {
            return keysOf(source);
        }
        Keys keys = keysFrom(parent(node));
        if (node instanceof ProcessorNode user && user.operator().kind().isAggregation()) {
            String store = user.stores().get(0);
            int added = switch (topology.storeSpec(store).orElseThrow().shape().kind()) {
                case WINDOW -> Long.BYTES;
                case SESSION -> 2 * Long.BYTES;
                default -> 0;
            };
            return new Keys(
                    keys.hash,
                    keys.windowBytes + added,
                    keys.windowBytes > 0
                            ? keys.plain
                            : topology.storeSerdes(store).key());
        }
        return keys;
    }

    private Keys keysOf(SourceNode source) {
        if (source.route() instanceof KeyRoute.Received received) {
            Serde<?> read = serdes.keyOrDefault(source.keySerde());
            KeyRoute.Hash hash = received.hash();
            return new Keys(hash, hash.ignoresWindow() && read != null ? Codecs.windowBytes(read) : 0, hash.serde());
        }
        SinkNode sink = joins.place((SinkNode) parent(source));
        if (sink.partitioner() == ForeignKeyNodes.TO_LEFT_ROW) {
            return keysFrom(parent(subscribing(sink)));
        }
        Serde<?> hashed = isById(source) ? Serdes.ByteArray() : sink.keySerde();
        var hash = new KeyRoute.Hash(hashed, topology.logTopic(applicationId, sink.topic()), false, 0);
        return new Keys(
                hash,
                sink.partitioner() instanceof KeyPrefixPartitioner prefix ? prefix.withoutLastBytes() : 0,
                sink.keySerde());
    }

    /** A key is read only if another serde places it, because a serde may need a schema registry. */
    private ToIntFunction<ByteBuffer> owner(Keys keys, @Nullable Serde<?> writer, String topic, int tasks) {
        Serde<?> written = serdes.keyOrDefault(keys.windowBytes > 0 ? keys.plain : writer);
        Serde<?> hashed = serdes.keyOrDefault(keys.hash.serde());
        if (written == null || hashed == null || Codecs.identity(written).equals(Codecs.identity(hashed))) {
            return key ->
                    PartitionHash.partition(key.array(), key.arrayOffset(), key.limit() - keys.windowBytes, tasks);
        }
        return converting(keys.hash, written, topic, keys.windowBytes, tasks);
    }

    private ToIntFunction<ByteBuffer> converting(
            KeyRoute.Hash hash, @Nullable Serde<?> written, String topic, int windowBytes, int tasks) {
        KeyOwner owner =
                new KeyOwner(new KeyRoute.Hash(hash.serde(), hash.topic(), hash.ignoresWindow(), tasks), serdes, topic);
        Codec<?> codec = Codecs.forTopic(serdes.key(topic, written), topic);
        return bytes -> {
            Field key = Field.of(bytes.array(), bytes.arrayOffset(), bytes.limit() - windowBytes, codec);
            try {
                // A field that has been read is serialized again instead of copied.
                key.get();
            } catch (UnreadableRecord e) {
                // The sender has hashed the bytes of such a key, and left it to the handlers of its reader.
                if (SerdeOutage.in(e) != null) {
                    throw e;
                }
            }
            return owner.of(key, 0);
        };
    }

    private TopologyNode parent(TopologyNode node) {
        return node instanceof SourceNode source
                ? sinks().filter(sink -> source.topics().contains(sink.topic()))
                        .findFirst()
                        .orElseThrow()
                : upstream.node(node.parents().get(0));
    }

    private Stream<SinkNode> sinks() {
        return topology.subTopologies().stream().flatMap(subTopology -> subTopology.sinks().stream());
    }
}
