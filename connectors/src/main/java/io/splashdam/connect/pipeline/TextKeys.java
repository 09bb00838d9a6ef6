package io.splashdam.connect.pipeline;

import io.splashdam.connect.SourceConnector;
import io.splashdam.connect.file.DirectoryWatch;
import io.splashdam.connect.file.FileTail;
import io.splashdam.connect.jdbc.JdbcSource;
import io.splashdam.connect.jdbc.JdbcTableSource;
import io.splashdam.streams.engine.plan.StartFailure;
import io.splashdam.streams.engine.topology.SourceNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** Refuses a table that expects binary numbers in the text keys of a source. Joins compare bytes, so they would find no row. */
final class TextKeys {
    private TextKeys() {}

    static void check(PipelineParts parts) {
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
        boolean writesText = source instanceof JdbcTableSource
                || source instanceof JdbcSource
                || source instanceof FileTail
                || source instanceof DirectoryWatch;
        String serde =
                Objects.requireNonNullElse(table.keySerde(), "").getClass().getName();
        if (writesText
                && table.topics().contains(connector.topic())
                && serde.matches(".*\\.Serdes\\$(Long|Integer|Short)Serde")) {
            throw new StartFailure(
                    application + " reads the keys of topic " + connector.topic() + " as binary numbers, but "
                            + connector
                            + " writes them as text, so a join would find no row; read the table with String keys, and join with String.valueOf(id)");
        }
    }
}
