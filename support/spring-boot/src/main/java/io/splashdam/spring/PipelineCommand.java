package io.splashdam.spring;

import io.splashdam.pipeline.internal.command.ProgramCommands;
import io.splashdam.shell.CommandShell;
import java.io.PrintStream;
import org.springframework.beans.factory.BeanFactoryInitializer;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;

/**
 * Runs a command such as {@code plan}, and ends the process with its exit code. Spring calls it before it creates the application's
 * beans, so only those exist that the pipeline needs. No server, listener, scheduled task or migration of the application starts.
 */
record PipelineCommand(Arguments arguments, PrintStream out)
        implements BeanFactoryInitializer<ConfigurableListableBeanFactory> {
    @Override
    public void initialize(ConfigurableListableBeanFactory beans) {
        ConfiguredPipeline pipeline =
                beans.getBeanProvider(ConfiguredPipeline.class).getIfAvailable();
        if (pipeline == null) {
            throw PipelineFailure.usage(
                    "there is no pipeline for the command " + arguments.words().getFirst(),
                    "declare a bean of PipelineBuilder, and do not set splashdam.enabled=false");
        }
        var commands = new ProgramCommands(pipeline.forCommand(), out, System.err);
        int exitCode = CommandShell.haltOnError(
                () -> commands.execute(arguments.words().toArray(String[]::new)));
        beans.destroySingletons();
        System.exit(exitCode);
    }
}
