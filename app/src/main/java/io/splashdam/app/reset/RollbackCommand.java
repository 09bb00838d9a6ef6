package io.splashdam.app.reset;

import io.splashdam.pipeline.command.RollbackFlags;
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

/** The command line of {@code splashdam rollback}. */
@Command(
        name = "rollback",
        sortOptions = false,
        customSynopsis =
                "splashdam rollback (FILE | --application-id ID) DIR (--embedded DIR | --bootstrap HOST:PORT) [OPTIONS]",
        description = {
            "Return a stopped pipeline or application to the state and the offsets of a savepoint.",
            "Shows the steps, and takes them with --execute. No output is emptied.",
            ""
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  splashdam rollback quakes.properties before-v2 --embedded data",
            "  splashdam rollback --application-id pages before-v2 --bootstrap broker:9092 --execute"
        })
public final class RollbackCommand implements Callable<Integer> {
    private final Terminal terminal;

    @Parameters(
            arity = "1..2",
            paramLabel = "[FILE] DIR",
            hideParamSyntax = true,
            description = "The pipeline file, and the directory of `splashdam savepoint`.")
    private List<Path> paths = new ArrayList<>();

    @Mixin
    private RollbackFlags flags = new RollbackFlags();

    @Mixin
    private PipelineOptions pipeline = new PipelineOptions();

    /** Creates the command. */
    public RollbackCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() {
        Path directory = paths.get(paths.size() - 1);
        if (paths.size() > 2 || Files.isRegularFile(directory)) {
            throw CommandFailure.usage("one DIR is needed after FILE", "see `splashdam rollback --help`");
        }
        pipeline.run(terminal, paths.size() == 2 ? paths.get(0) : null, flags.to(directory));
        return ExitCode.OK.number();
    }
}
