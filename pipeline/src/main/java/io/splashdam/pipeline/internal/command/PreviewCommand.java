package io.splashdam.pipeline.internal.command;

import io.splashdam.broker.failure.FailureText;
import io.splashdam.pipeline.PipelineException;
import io.splashdam.pipeline.Preview;
import io.splashdam.pipeline.internal.graph.PipelineDefinition;
import io.splashdam.pipeline.internal.graph.PipelineSettings;
import io.splashdam.pipeline.internal.preview.PreviewRequest;
import io.splashdam.shell.CommandFailure;
import io.splashdam.shell.ExitCode;
import io.splashdam.shell.Json;
import io.splashdam.shell.OutputOptions;
import io.splashdam.shell.Terminal;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Implements the command {@code preview}. */
@Command(
        name = "preview",
        description = {
            "Show which results a change affects, before it is live.",
            "Replays the input of the live pipeline with the present code in a directory of its own, and compares the results."
                    + " The live pipeline may be running. Its log is only read, and no source or sink runs.",
            ""
        })
public final class PreviewCommand extends PipelineCommand {
    @Option(
            names = "--expect-same",
            description = "Fail with 1 if any result differs, or if nothing of a topic can be compared. Implies --all.")
    private boolean expectsSame;

    @Option(
            names = "--differences",
            paramLabel = "FILE",
            description = "Write all differences to this file, as lines of JSON.")
    private @Nullable Path file;

    @Option(
            names = "--key",
            paramLabel = "TOPIC[=FIELD,...]",
            description =
                    "Compare the last value of each key in this topic. The key consists of these fields of the value, or else is the key of the record. Repeatable.")
    private List<String> keys = new ArrayList<>();

    @Option(
            names = "--allow",
            split = ",",
            paramLabel = "NAME",
            description = "Allow an obstacle, such as app.geocode. Repeatable.")
    private List<String> allowed = new ArrayList<>();

    @Option(names = "--all", description = "Replay all input, although the directory has a preview of the same code.")
    private boolean startsAgain;

    @Option(
            names = "--directory",
            paramLabel = "DIR",
            description = "The directory for the copy of the input, the state and the results (default: ./ID-preview).")
    private @Nullable String directory;

    @Mixin
    private SkipOptions skip = new SkipOptions();

    @Mixin
    private LogOptions log = new LogOptions();

    @Mixin
    private OutputOptions output = new OutputOptions();

    public PreviewCommand(Terminal terminal, PipelineOrigin origin) {
        super(
                terminal,
                origin,
                "--bootstrap broker:9092",
                "--key alerts=invoice --differences differences.jsonl",
                "--expect-same");
    }

    @Override
    void execute() {
        PipelineDefinition definition = define(log, skip.addTo(Map.of()));
        Runner runner = connected(definition);
        Preview preview;
        try (Writer out = file == null ? null : open(file)) {
            preview = runner.preview(request(out == null ? null : change -> write(change, out)));
        } catch (IOException e) {
            throw unwritable(e);
        }
        terminal.out().print(output.isJson() ? Json.line(preview) + System.lineSeparator() : preview);
        terminal.out().flush();
        if (expectsSame) {
            try {
                preview.expectSame();
            } catch (PipelineException e) {
                throw FailureReport.of(e);
            }
        }
    }

    /** The differences are records of the live log, so only its owner can read a new file. */
    private static Writer open(Path file) throws IOException {
        if (!Files.exists(file)
                && file.getFileSystem().supportedFileAttributeViews().contains("posix")) {
            Files.createFile(file, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        }
        return Files.newBufferedWriter(file);
    }

    private PreviewRequest request(@Nullable Consumer<Preview.Change> changes) {
        Map<String, List<String>> keyFields = new TreeMap<>();
        for (String key : keys) {
            String[] parts = key.split("=", 2);
            keyFields.put(parts[0], parts.length == 1 ? List.of() : List.of(parts[1].split(",", -1)));
        }
        return new PreviewRequest(
                directory == null ? null : PipelineSettings.diskPath("--directory", directory),
                Set.copyOf(allowed),
                keyFields,
                // A proof must also cover the edits that the fingerprints miss, such as a new version of a library.
                startsAgain || expectsSame,
                line -> terminal.err().println(line),
                changes);
    }

    private void write(Preview.Change change, Writer out) {
        try {
            out.append(Json.line(change)).append('\n');
        } catch (IOException e) {
            throw unwritable(e);
        }
    }

    private static CommandFailure unwritable(IOException e) {
        return new CommandFailure(
                ExitCode.FAILED, "cannot write the differences: " + FailureText.of(e), "check --differences");
    }
}
