package io.splashdam.streams.engine.plan;

import io.splashdam.streams.engine.operator.foreignkey.ForeignKeyNodes;
import io.splashdam.streams.engine.operator.foreignkey.SubscriptionMessage;
import io.splashdam.streams.engine.serde.Codec;
import io.splashdam.streams.engine.serde.Codecs;
import io.splashdam.streams.engine.serde.ConfiguredSerde;
import io.splashdam.streams.engine.serde.StandardCodecs;
import io.splashdam.streams.engine.topology.ProcessorNode;
import io.splashdam.streams.engine.topology.ProcessorTopology;
import io.splashdam.streams.engine.topology.SinkNode;
import io.splashdam.streams.engine.topology.TopologyNode;
import java.util.Set;
import org.apache.kafka.common.serialization.Serde;
import org.jspecify.annotations.Nullable;

/** Finds the nodes that convert the value of each record, but would keep objects with an {@code ImmutableSerde}. */
public record Conversions(
        ProcessorTopology topology,
        ExchangeMode exchange,
        @Nullable Serde<?> defaultSerde) {
    /** The methods whose stores hold the rows of a table. */
    private static final Set<String> TABLES =
            Set.of("aggregate", "reduce", "table", "toTable", "mapValues", "filter", "filterNot");

    /** Returns the name of the serde and the reason, or an empty text. */
    public String of(TopologyNode node) {
        if (node instanceof SinkNode sink && isExchangeOfValues(sink)) {
            return describe(sink.valueSerde());
        }
        if (node instanceof ProcessorNode processor) {
            for (String store : processor.stores()) {
                if (isTableOf(node, store) && !topology.hasHeaders(store)) {
                    return describe(topology.storeSerdes(store).value());
                }
            }
        }
        return "";
    }

    /** A topic always needs bytes. So do the changes of a table, and the messages of a foreign-key join. */
    private boolean isExchangeOfValues(SinkNode sink) {
        return !exchange.hasTopics()
                && topology.isRepartition(sink.topic())
                && !topology.hasChangeValues(sink.topic())
                && !(sink.valueSerde() instanceof SubscriptionMessage.MessageSerde)
                && !ForeignKeyNodes.TO_LEFT_ROW.equals(sink.partitioner());
    }

    /** Other nodes, such as joins, only read the store. */
    private boolean isTableOf(TopologyNode node, String store) {
        return topology.nodeCallSite(node.name())
                .filter(call -> TABLES.contains(call.method()))
                .filter(call ->
                        topology.storeCallSite(store).filter(call::equals).isPresent())
                .isPresent();
    }

    private String describe(@Nullable Serde<?> chosen) {
        Serde<?> serde = chosen != null ? chosen : ConfiguredSerde.newInstanceOf(defaultSerde);
        Codec<?> codec = serde == null ? null : Codecs.forStore(serde, "");
        return codec == null || StandardCodecs.isStandard(codec) || codec.whyConverted() == null
                ? ""
                : codec.name() + ": " + codec.whyConverted();
    }
}
