package io.splashdam.streams.engine.query;

import io.splashdam.streams.engine.topology.ProcessorTopology;
import java.util.List;
import java.util.stream.Stream;

/**
 * Tells Spring Cloud Stream which of several applications has a store. It finds this object by reflection in the field
 * {@code topologyMetadata} of {@code KafkaStreams}, so the names of that field and of the method must not change.
 */
public record StoreSources(ProcessorTopology topology) {

    /** Returns the source topics of the sub-topology that has a store. Empty if there is no such store. */
    public List<String> sourceTopicsForStore(String store) {
        return Stream.concat(topology.subTopologies().stream(), topology.globals().stream())
                .filter(subTopology -> subTopology.stores().stream()
                        .anyMatch(spec -> spec.name().equals(store)))
                .flatMap(subTopology -> subTopology.sources().stream())
                .flatMap(source -> source.topics().stream())
                .toList();
    }
}
