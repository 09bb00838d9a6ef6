package io.splashdam.streams.engine.task;

import io.splashdam.state.ByteSink;
import io.splashdam.streams.engine.operator.Field;
import io.splashdam.streams.engine.operator.WaitingFormat;
import io.splashdam.streams.engine.serde.Codec;
import io.splashdam.streams.engine.serde.Codecs;
import io.splashdam.streams.engine.serde.ConfiguredSerde;
import io.splashdam.streams.engine.serde.RowSerde;
import io.splashdam.streams.engine.serde.StandardCodecs;
import io.splashdam.streams.engine.topology.ProcessorTopology;
import io.splashdam.streams.engine.topology.SinkNode;
import io.splashdam.streams.engine.topology.SourceNode;
import io.splashdam.streams.engine.topology.StoreSerdes;
import io.splashdam.streams.engine.topology.SubTopology;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.apache.kafka.common.serialization.Serde;
import org.jspecify.annotations.Nullable;

/**
 * Writes the keys or the values between two steps, for which the DSL has no serde. It uses the first serde of the application that
 * reads an object back. Owned by the task's thread.
 */
final class StepCodecs {
    private final Map<String, Codec<?>> byName = new LinkedHashMap<>();

    private StepCodecs(Stream<@Nullable Serde<?>> serdes, UnaryOperator<Serde<?>> bind, String topic) {
        Stream.concat(
                        WaitingFormat.standardCodecs(),
                        serdes.filter(serde -> serde != null && !(serde instanceof RowSerde))
                                .<Codec<?>>map(
                                        serde -> Codecs.forStore(bind.apply(Objects.requireNonNull(serde)), topic)))
                .forEach(codec -> byName.putIfAbsent(codec.name(), codec));
    }

    /** @param topic names the subject for serdes with a schema */
    static StepCodecs ofKeys(ProcessorTopology topology, DefaultSerdes defaults, String topic) {
        return new StepCodecs(
                serdes(topology, defaults.key(), SourceNode::keySerde, SinkNode::keySerde, StoreSerdes::key),
                serde -> defaults.key(topic, serde),
                topic);
    }

    static StepCodecs ofValues(ProcessorTopology topology, DefaultSerdes defaults, String topic) {
        return new StepCodecs(
                serdes(topology, defaults.value(), SourceNode::valueSerde, SinkNode::valueSerde, StoreSerdes::value),
                serde -> defaults.value(topic, serde),
                topic);
    }

    private static Stream<@Nullable Serde<?>> serdes(
            ProcessorTopology topology,
            @Nullable Serde<?> byDefault,
            Function<SourceNode, @Nullable Serde<?>> ofSource,
            Function<SinkNode, @Nullable Serde<?>> ofSink,
            Function<StoreSerdes, @Nullable Serde<?>> ofStore) {
        List<@Nullable Serde<?>> all = new ArrayList<>();
        all.add(ConfiguredSerde.newInstanceOf(byDefault));
        for (SubTopology stage : topology.subTopologies()) {
            stage.sinks().forEach(sink -> all.add(ofSink.apply(sink)));
            stage.sources().forEach(source -> all.add(ofSource.apply(source)));
            // The internal stores of calls and delays have no serdes.
            stage.stores().stream()
                    .filter(store -> topology.storeNames().contains(store.name()))
                    .forEach(store -> all.add(ofStore.apply(topology.storeSerdes(store.name()))));
        }
        return all.stream();
    }

    /** Returns null if no serde fits. */
    LetterEntry.@Nullable Part write(Field field) {
        if (field.isNull()) {
            return new LetterEntry.Part(StandardCodecs.BYTE_ARRAY.name(), null);
        }
        for (Codec<?> codec : byName.values()) {
            byte[] bytes = tryToWrite(field, codec);
            if (bytes != null) {
                return new LetterEntry.Part(codec.name(), bytes);
            }
        }
        return null;
    }

    private static byte @Nullable [] tryToWrite(Field field, Codec<?> codec) {
        try {
            return WaitingFormat.bytesIfReadBack(Objects.requireNonNull(field.get()), codec, true, new ByteSink(64));
        } catch (Exception e) {
            // The serde is for another class.
            return null;
        }
    }

    /** Returns null if the application no longer has the serde of a part. */
    @Nullable
    Codec<?> codecOf(LetterEntry.Part part) {
        return byName.get(part.codec());
    }
}
