package io.splashdam.streams;

import io.splashdam.streams.engine.plan.EngineConfig;
import io.splashdam.streams.engine.task.DefaultSerdes;
import io.splashdam.streams.engine.topology.OffsetReset;
import io.splashdam.streams.errors.ExceptionHandlers;
import java.util.Map;
import org.apache.kafka.common.serialization.Serdes;

/** Creates drivers with {@code processing.order=arrival}, whose results must equal those of Kafka Streams. */
public final class ArrivalDriver {
    /** Has strings as the default for keys and values. */
    public static final DefaultSerdes SERDES =
            new DefaultSerdes(Serdes.String(), Serdes.String(), Map.of("processing.order", "arrival"));

    private ArrivalDriver() {}

    /** Returns a driver without caches. */
    public static TopologyTestDriver of(Topology topology, ExceptionHandlers handlers) {
        var config = new EngineConfig("test", SERDES, OffsetReset.EARLIEST, 0, Long.MAX_VALUE);
        return new TopologyTestDriver(topology.processors(), config.withHandlers(handlers), null, 0);
    }
}
