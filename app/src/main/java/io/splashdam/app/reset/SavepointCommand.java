package io.splashdam.app.reset;

import io.splashdam.pipeline.command.SavepointFlags;
import io.splashdam.shell.CommandFailure;
import io.splashdam.shell.ExitCode;
import io.splashdam.shell.Terminal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** The command line of {@code splashdam savepoint}. */
@Command(
        name = "savepoint",
        sortOptions = false,
        customSynopsis =
                "splashdam savepoint (FILE | --application-id ID) DIR (--embedded DIR | --bootstrap HOST:PORT) [OPTIONS]",
        description = {
            "Copy the state and the offsets of a stopped pipeline or application to a directory.",
            "Its producers may go on. `splashdam rollback` returns to this point.",
            ""
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  splashdam savepoint quakes.properties before-v2 --embedded data",
            "  splashdam savepoint --application-id pages before-v2 --bootstrap broker:9092 -o json"
        })
public final class SavepointCommand implements Callable<Integer> {
    private final Terminal terminal;

    @Parameters(
            arity = "1..2",
            paramLabel = "[FILE] DIR",
            hideParamSyntax = true,
            description = "The pipeline file, and a new or empty directory.")
    private List<Path> paths = new ArrayList<>();

    @Mixin
    private PipelineOptions pipeline = new PipelineOptions();

    /** Creates the command. */
    public SavepointCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() {
        Path directory = paths.get(paths.size() - 1);
        if (paths.size() > 2 || Files.isRegularFile(directory)) {
            throw CommandFailure.usage("one DIR is needed after FILE", "see `splashdam savepoint --help`");
        }
        pipeline.run(terminal, paths.size() == 2 ? paths.get(0) : null, new SavepointFlags(directory));
        return ExitCode.OK.number();
    }
}
