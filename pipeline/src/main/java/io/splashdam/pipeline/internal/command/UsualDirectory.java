package io.splashdam.pipeline.internal.command;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.splashdam.pipeline.PipelineException;
import io.splashdam.pipeline.connector.ReplacingSinkConnector;
import io.splashdam.pipeline.connector.SinkConnector;
import io.splashdam.pipeline.internal.graph.Part;
import io.splashdam.pipeline.internal.graph.PartGraph;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Remembers which default data directory a pipeline has last used on this machine
 * (docs/internals/design/connectors.md). A start in another working directory would create a new log, and a sink that
 * records nothing in its target would send all results again.
 *
 * @param notes has a file for each such sink, with the path of the data directory
 */
record UsualDirectory(Path notes) {
    private static final Logger log = LoggerFactory.getLogger(UsualDirectory.class);

    /** Returns the notes of this user, at the place that the XDG Base Directory Specification gives to state. */
    static UsualDirectory ofUser() {
        Path state = Optional.ofNullable(System.getenv("XDG_STATE_HOME"))
                .map(Path::of)
                .filter(Path::isAbsolute)
                .orElseGet(() -> Path.of(System.getProperty("user.home"), ".local", "state"));
        return new UsualDirectory(state.resolve("splashdam").resolve("pipelines"));
    }

    /** Notes a data directory, or throws a {@link PipelineException} if it is new and the usual one still exists. */
    void expect(PartGraph graph, Path data) {
        // Without a home directory, Java gives the relative path "?".
        if (!notes.isAbsolute()) {
            return;
        }
        for (Part sink : graph.parts(part -> part.isSink() && !(part.sink() instanceof ReplacingSinkConnector))) {
            try {
                expect(graph.id(), sink, data.toAbsolutePath());
            } catch (IOException e) {
                log.debug("The data directory cannot be noted in {}", notes, e);
            }
        }
    }

    private void expect(String pipelineId, Part sink, Path data) throws IOException {
        String target =
                Optional.ofNullable(sink.sink()).map(SinkConnector::system).orElse(sink.name());
        Path note = notes.resolve(pipelineId + "-" + UUID.nameUUIDFromBytes(target.getBytes(UTF_8)));
        Path usual = Files.exists(note) ? Path.of(Files.readString(note)) : data;
        if (OpenedLog.exists(usual) && !OpenedLog.exists(data)) {
            throw new PipelineException(
                    PipelineException.Reason.CONFLICT,
                    "pipeline " + pipelineId + " has its log in " + usual + ". With a new log, " + sink
                            + " would send all results again.\nTo continue, start it in " + usual.getParent()
                            + ". To start from nothing, use --embedded " + data);
        }
        if (!Files.exists(note) || !usual.equals(data)) {
            Files.createDirectories(notes);
            Files.writeString(note, data.toString());
        }
    }
}
