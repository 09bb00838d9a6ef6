package io.splashdam.pipeline.internal.benchmark;

import io.splashdam.pipeline.PipelineException;
import io.splashdam.pipeline.connector.ScratchTarget;
import io.splashdam.pipeline.connector.SinkConnector;
import io.splashdam.pipeline.internal.graph.ConnectorDefinition;
import io.splashdam.pipeline.internal.graph.PipelineDefinition;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Decides where each sink writes during a benchmark, and creates and removes the scratch targets. Owned by the thread of the command. */
public final class BenchmarkSinks implements AutoCloseable {
    /** A sink that writes to its real target has its own name, so that it does not replace the positions that are stored there. */
    private static final String IN_REAL_TARGET = "-perf";

    private static final Logger log = LoggerFactory.getLogger(BenchmarkSinks.class);

    private final List<ConnectorDefinition> definitions = new ArrayList<>();
    private final List<String> notes = new ArrayList<>();
    private final List<ScratchTarget> targets = new ArrayList<>();
    private final List<ScratchTarget> created = new ArrayList<>();

    /** Changes nothing. Throws an {@link IllegalArgumentException} if an included name is not that of a sink. */
    BenchmarkSinks(PipelineDefinition real, Set<String> included, Path directory) {
        List<ConnectorDefinition> sinks = real.graph().connectors().stream()
                .filter(each -> !each.isSource())
                .toList();
        List<String> names = sinks.stream().map(ConnectorDefinition::name).toList();
        if (!names.containsAll(included)) {
            throw new IllegalArgumentException("expected --include-sink NAME, where NAME is one of " + names);
        }
        for (ConnectorDefinition sink : sinks) {
            if (included.contains(sink.name())) {
                include(sink, real.id() + "-" + sink.name(), directory);
            } else {
                discard(sink);
            }
        }
    }

    private void include(ConnectorDefinition sink, String id, Path directory) {
        SinkConnector real = Objects.requireNonNull(sink.sink());
        if (real instanceof ScratchTarget.Factory factory) {
            ScratchTarget scratch = factory.scratchTarget(id, directory);
            targets.add(scratch);
            add(sink, sink.name(), scratch.connector());
            notes.add(sink + " writes to a temporary target instead of " + sink.system() + ".");
        } else {
            add(sink, sink.name() + IN_REAL_TARGET, real);
            notes.add("warning: " + sink + " has no temporary target, and writes generated records to its real target, "
                    + sink.system() + ".");
        }
    }

    private void discard(ConnectorDefinition sink) {
        SinkConnector real = Objects.requireNonNull(sink.sink());
        add(sink, sink.name(), new DiscardingSink(real.decoding()));
        notes.add(sink + " discards its records.");
    }

    private void add(ConnectorDefinition sink, String name, SinkConnector connector) {
        definitions.add(new ConnectorDefinition(name, sink.topics(), null, connector, sink.settings()));
    }

    List<ConnectorDefinition> definitions() {
        return List.copyOf(definitions);
    }

    List<String> notes() {
        return List.copyOf(notes);
    }

    /** Creates the scratch targets, or throws a {@link PipelineException}. */
    public void createTargets() {
        for (ScratchTarget target : targets) {
            created.add(target);
            try {
                target.create();
            } catch (IOException e) {
                throw new PipelineException(
                        PipelineException.Reason.FAILED, "cannot create a temporary target: " + e.getMessage(), e);
            }
        }
    }

    /** Removes the scratch targets. A failure is only a warning, because the measurement remains valid. */
    @Override
    public void close() {
        for (ScratchTarget target : created) {
            try {
                target.remove();
            } catch (IOException e) {
                log.warn("A temporary target may remain until the next benchmark with its sink: {}", e.getMessage());
            }
        }
    }
}
