package io.splashdam.app.run;

import io.splashdam.pipeline.internal.command.AcceptCommand;
import io.splashdam.pipeline.internal.command.BenchmarkCommand;
import io.splashdam.pipeline.internal.command.DeadLettersCommand;
import io.splashdam.pipeline.internal.command.MoveCommand;
import io.splashdam.pipeline.internal.command.PlanCommand;
import io.splashdam.pipeline.internal.command.PreviewCommand;
import io.splashdam.pipeline.internal.command.PrintCommand;
import io.splashdam.pipeline.internal.command.RecalculateCommand;
import io.splashdam.pipeline.internal.command.RescaleCommand;
import io.splashdam.pipeline.internal.command.ResumeCommand;
import io.splashdam.pipeline.internal.command.RollbackCommand;
import io.splashdam.pipeline.internal.command.RunCommand;
import io.splashdam.pipeline.internal.command.SavepointCommand;
import io.splashdam.pipeline.internal.command.ServeCommand;
import io.splashdam.shell.Terminal;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Function;

/** Creates the commands of a pipeline, with a file as its origin. */
public final class FileCommands {
    private FileCommands() {}

    /** Returns a factory for each command by its name, in the order of the help. */
    public static Map<String, Function<Terminal, Object>> byName() {
        var commands = new LinkedHashMap<String, Function<Terminal, Object>>();
        commands.put("run", terminal -> new RunCommand(terminal, new FileOrigin()));
        commands.put("serve", terminal -> new ServeCommand(terminal, new FileOrigin()));
        commands.put("resume", terminal -> new ResumeCommand(terminal, null));
        commands.put("plan", terminal -> new PlanCommand(terminal, new FileOrigin()));
        commands.put("preview", terminal -> new PreviewCommand(terminal, new FileOrigin()));
        commands.put("print", terminal -> new PrintCommand(terminal, new FileOrigin()));
        commands.put("recalculate", terminal -> new RecalculateCommand(terminal, new FileOrigin()));
        commands.put("accept", terminal -> new AcceptCommand(terminal, new FileOrigin()));
        commands.put("savepoint", terminal -> new SavepointCommand(terminal, new FileOrApplication()));
        commands.put("rollback", terminal -> new RollbackCommand(terminal, new FileOrApplication()));
        commands.put("rescale", terminal -> new RescaleCommand(terminal, new FileOrigin()));
        commands.put("move", terminal -> new MoveCommand(terminal, new FileOrigin()));
        return commands;
    }

    /** Returns the command {@code perf pipeline}. */
    public static Object benchmark(Terminal terminal) {
        return new BenchmarkCommand(terminal, new FileOrigin());
    }

    /** Returns the command {@code dead-letters}, whose FILE is optional. */
    public static Object deadLetters(Terminal terminal) {
        return new DeadLettersCommand(terminal, new FileOrigin());
    }
}
