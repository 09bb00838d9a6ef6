package io.splashdam.streams.engine.task;

import io.splashdam.streams.engine.operator.InputHeader;
import io.splashdam.streams.engine.serde.Codec;
import io.splashdam.streams.engine.serde.Codecs;
import io.splashdam.streams.engine.topology.ProcessorTopology;
import java.util.function.Supplier;
import org.apache.kafka.common.serialization.Serde;
import org.jspecify.annotations.Nullable;

/** Creates the formats of a task's sources and sinks. Owned by the thread that runs the task. */
final class RecordFormats {
    private final ProcessorTopology topology;
    private final TaskBuilder.Environment environment;
    private final TaskContext context;

    RecordFormats(ProcessorTopology topology, TaskBuilder.Environment environment, TaskContext context) {
        this.topology = topology;
        this.environment = environment;
        this.context = context;
    }

    /** Returns the format in which a node reads or writes a topic. A null serde stands for the default serde. */
    RecordFormat of(String node, String topic, @Nullable Serde<?> keySerde, @Nullable Serde<?> valueSerde) {
        DefaultSerdes serdes = environment.serdes();
        String user = RequiredSerdes.user(topology, node);
        return of(topic, serdes.key(user, keySerde), () -> serdes.value(user, valueSerde));
    }

    /** Returns the format of an output topic, for the serdes that {@link DefaultSerdes} has chosen for outputs. */
    RecordFormat ofOutput(String topic, Serde<?> keySerde, Serde<?> valueSerde) {
        return of(topic, keySerde, () -> valueSerde);
    }

    private RecordFormat of(String topic, Serde<?> keySerde, Supplier<Serde<?>> valueSerde) {
        return RecordFormat.of(
                Codecs.forTopic(keySerde, topicInLog(topic)),
                environment.omitsValues() && RequiredSerdes.isValueless(topology, topic)
                        ? OmittedValueSerde.INSTANCE
                        : context.checked(valueCodec(topic, valueSerde.get())),
                topology.hasChangeValues(topic));
    }

    private Codec<?> valueCodec(String topic, Serde<?> serde) {
        Codec<?> codec = Codecs.forTopic(serde, topicInLog(topic));
        return topology.isRepartition(topic) ? codec : codec.forInput();
    }

    /** Returns the writer of the headers that name input records. */
    static InputHeader inputHeader(ProcessorTopology topology, TaskBuilder.Environment environment) {
        return new InputHeader(inLog -> topology.repartitions().stream()
                .anyMatch(each -> topology.logTopic(environment.applicationId(), each.topic())
                        .equals(inLog)));
    }

    /** Returns the name that a topic has on a cluster. That of a repartition topic begins with the application id. */
    String topicInLog(String topic) {
        return topology.logTopic(environment.applicationId(), topic);
    }
}
