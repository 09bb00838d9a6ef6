package io.splashdam.connect.pipeline;

import io.splashdam.connect.topic.TopicSource;
import io.splashdam.streams.engine.time.Upstream;
import io.splashdam.streams.engine.topology.ProcessorNode;
import io.splashdam.streams.engine.topology.Reachable;
import io.splashdam.streams.engine.topology.SourceNode;
import io.splashdam.streams.engine.topology.SubTopology;
import io.splashdam.streams.engine.topology.WritersFirst;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Follows the records of a topic through the applications, up to the tables that streams are joined with. Immutable. */
record DerivedTables(PipelineParts parts) {
    private record Input(PipelineApplication app, SubTopology part, SourceNode node, boolean isGlobal) {
        boolean hasJoin() {
            return part.nodes().stream()
                    .anyMatch(each -> each instanceof ProcessorNode join && join.mayJoinWithTable());
        }

        boolean isJoinedTable() {
            return isGlobal
                    || (part.isReadAsTable(node)
                            && hasJoin()
                            && !part.sources().stream().allMatch(part::isReadAsTable));
        }

        /** Returns true if the records are events, which must keep their place in the order of time. */
        boolean needsTime() {
            return node.timestampExtractor() != null
                    || app.config().originals().containsKey("default.timestamp.extractor")
                    || (!isJoinedTable()
                            && (hasJoin() || part.nodes().stream().anyMatch(new Upstream(app.topology())::hasWindows)));
        }
    }

    /** Returns true if the records of a topic become rows of a joined table. */
    boolean fillsTable(String topic) {
        return reached(topic).stream().anyMatch(Input::isJoinedTable);
    }

    /** Returns true if a source fills such a table, and its existing data may precede all events. */
    boolean mayGoFirst(ConnectorDefinition source) {
        return !(source.source() instanceof TopicSource)
                && fillsTable(source.topic())
                && reached(source.topic()).stream().noneMatch(Input::needsTime);
    }

    /** Returns the applications between some sources and global tables, writers first. Returns none if these depend on others. */
    List<PipelineApplication> writersOfGlobals(List<ConnectorDefinition> sources) {
        List<PipelineApplication> writers = sources.stream()
                .map(source -> reached(source.topic()))
                .filter(inputs -> inputs.stream().anyMatch(Input::isGlobal))
                .flatMap(inputs ->
                        inputs.stream().filter(input -> !input.isJoinedTable()).map(Input::app))
                .filter(app -> app.topology().globals().isEmpty())
                .distinct()
                .toList();
        boolean needsOthers = parts.applications().stream()
                .anyMatch(other -> !writers.contains(other) && writers.stream().anyMatch(app -> feeds(other, app)));
        return needsOthers ? List.of() : WritersFirst.order(writers, DerivedTables::feeds, DerivedTables::feeds);
    }

    private static boolean feeds(PipelineApplication writer, PipelineApplication reader) {
        return !Collections.disjoint(writer.writtenTopics(), reader.topology().sourceTopics());
    }

    private Set<Input> reached(String topic) {
        return Reachable.from(
                readers(topic).toList(),
                input -> input.part.sinks().stream()
                        .filter(sink -> !input.isJoinedTable())
                        .flatMap(sink -> readers(sink.topic())
                                .filter(next -> next.app.equals(input.app)
                                        || !input.app.topology().isRepartition(sink.topic()))));
    }

    private Stream<Input> readers(String topic) {
        return parts.applications().stream()
                .flatMap(app -> Stream.concat(inputs(app, false), inputs(app, true)))
                .filter(input -> input.node.topics().contains(topic));
    }

    private static Stream<Input> inputs(PipelineApplication app, boolean isGlobal) {
        List<SubTopology> all =
                isGlobal ? app.topology().globals() : app.topology().subTopologies();
        return all.stream().flatMap(part -> part.sources().stream().map(node -> new Input(app, part, node, isGlobal)));
    }
}
