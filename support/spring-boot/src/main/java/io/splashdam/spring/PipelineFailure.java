package io.splashdam.spring;

import io.splashdam.shell.CommandFailure;
import org.springframework.boot.ExitCodeGenerator;

/** Stops the application with the message and the exit code that the command {@code serve} has for the same failure. */
final class PipelineFailure extends RuntimeException implements ExitCodeGenerator {
    private static final long serialVersionUID = 1L;

    private final int exitCode;

    PipelineFailure(CommandFailure cause) {
        super(cause.line(), cause);
        this.exitCode = cause.exitCode().number();
    }

    /** Returns a failure that the application's settings or beans have caused. */
    static PipelineFailure usage(String what, String remedy) {
        return new PipelineFailure(CommandFailure.usage(what, remedy));
    }

    @Override
    public int getExitCode() {
        return exitCode;
    }
}
