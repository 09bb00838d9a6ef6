package io.splashdam.pipeline.runtime;

import io.splashdam.pipeline.connector.SourceConnector;
import io.splashdam.pipeline.definition.ConnectorDefinition;
import io.splashdam.pipeline.definition.PartGraph;
import io.splashdam.pipeline.definition.PipelineApplication;
import io.splashdam.streams.engine.plan.StartFailure;
import io.splashdam.streams.engine.topology.SourceNode;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.jspecify.annotations.Nullable;

/** Refuses a table that expects binary numbers in the text keys of a source. Joins compare bytes, so they would find no row. */
final class TextKeys {
    private TextKeys() {}

    static void check(PartGraph parts) {
        for (PipelineApplication application : parts.applications()) {
            List<SourceNode> tables = new ArrayList<>();
            application.topology().globals().forEach(part -> tables.addAll(part.sources()));
            application
                    .topology()
                    .subTopologies()
                    .forEach(part ->
                            part.sources().stream().filter(part::isReadAsTable).forEach(tables::add));
            tables.forEach(table -> parts.connectors().forEach(connector -> check(application, table, connector)));
        }
    }

    private static void check(PipelineApplication application, SourceNode table, ConnectorDefinition connector) {
        SourceConnector source = connector.source();
        boolean writesText = source != null && source.hasTextKeys();
        if (writesText && table.topics().contains(connector.topic()) && isBinaryNumber(table.keySerde())) {
            throw new StartFailure(
                    application + " reads the keys of topic " + connector.topic() + " as binary numbers, but "
                            + connector
                            + " writes them as text, so a join would find no row; read the table with String keys, and join with String.valueOf(id)");
        }
    }

    private static boolean isBinaryNumber(@Nullable Serde<?> serde) {
        return serde instanceof Serdes.LongSerde
                || serde instanceof Serdes.IntegerSerde
                || serde instanceof Serdes.ShortSerde;
    }
}
