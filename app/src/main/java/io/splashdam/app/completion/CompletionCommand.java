package io.splashdam.app.completion;

import io.splashdam.shell.ExitCode;
import io.splashdam.shell.Terminal;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import picocli.AutoComplete;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Implements {@code splashdam completion}, which prints a completion script for a shell. */
@Command(
        name = "completion",
        description = "Print a shell script that completes commands and options.",
        footerHeading = "%nExamples:%n",
        footer = {
            "  source <(bin/splashdam completion bash)                        # for the current shell",
            "  bin/splashdam completion bash > ~/.local/share/bash-completion/completions/splashdam",
            "  echo 'source <(splashdam completion zsh)' >> ~/.zshrc"
        })
public final class CompletionCommand implements Callable<Integer> {
    /** The supported shells. */
    enum Shell {
        BASH,
        ZSH
    }

    private final Terminal terminal;
    private final Supplier<CommandLine> tree;

    @Parameters(arity = "1", paramLabel = "SHELL", description = "bash or zsh.")
    private Shell shell = Shell.BASH;

    /**
     * Creates the command.
     *
     * @param tree all commands, including those of other main classes
     */
    public CompletionCommand(Terminal terminal, Supplier<CommandLine> tree) {
        this.terminal = terminal;
        this.tree = tree;
    }

    @Override
    public Integer call() {
        terminal.out()
                .println("# Completes the commands and options of splashdam in "
                        + shell.name().toLowerCase(Locale.ROOT));
        if (shell == Shell.ZSH) {
            terminal.out().println("autoload -Uz compinit bashcompinit && compinit && bashcompinit");
        }
        terminal.out().println(AutoComplete.bash("splashdam", tree.get()));
        return ExitCode.OK.number();
    }
}
