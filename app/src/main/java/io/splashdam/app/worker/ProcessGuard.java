package io.splashdam.app.worker;

import io.splashdam.pipeline.internal.plugin.Secrets;
import io.splashdam.shell.ExitCode;
import java.io.PrintStream;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Protects what plugins share with the process: it keeps secrets out of the log, and names a plugin that ends the process. */
final class ProcessGuard implements AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(ProcessGuard.class);

    private final Thread hook = new Thread(this::onExit, "connect-exit");
    private final ClassLoader program = Thread.currentThread().getContextClassLoader();

    /** The classes that have started the worker. Those of a single source file are not in {@link #program}. */
    private final List<String> ownClasses = Stream.of(new Throwable().getStackTrace())
            .map(StackTraceElement::getClassName)
            .toList();

    ProcessGuard(Secrets secrets) {

        Runtime.getRuntime().addShutdownHook(hook);
        // The filter stays, because a plugin that does not stop may go on logging.
        System.setErr(new Filter(System.err instanceof Filter earlier ? earlier.target : System.err, secrets));
    }

    /** Loggers and stack traces use these two methods. */
    private static final class Filter extends PrintStream {
        private final PrintStream target;
        private final Secrets secrets;

        Filter(PrintStream target, Secrets secrets) {
            super(target, true);
            this.target = target;
            this.secrets = secrets;
        }

        @Override
        public void println(@Nullable String line) {
            target.println(secrets.hide(String.valueOf(line)));
        }

        @Override
        public void println(@Nullable Object line) {
            println(String.valueOf(line));
        }
    }

    /** Ends the process like a kill, which all parts recover from. The plugin's own exit code could mean success. */
    private void onExit() {
        Thread.getAllStackTraces().forEach((thread, frames) -> {
            StackTraceElement caller = Stream.of(frames)
                    .dropWhile(frame -> !(frame.getClassName().equals("java.lang.Runtime")
                            && frame.getMethodName().equals("exit")))
                    .filter(frame -> frame.getModuleName() == null)
                    .findFirst()
                    .orElse(null);
            // Unlike ours, the class loaders of plugins have no names.
            if (caller != null && caller.getClassLoaderName() == null && !isOfProgram(caller)) {
                log.error(
                        "A plugin has ended the process with System.exit, at {} in thread {}. No committed record is lost. Correct the plugin, remove it from the directory of plugins, or run it apart with `splashdam connect`",
                        caller,
                        thread.getName());
                Runtime.getRuntime().halt(ExitCode.FAILED.number());
            }
        });
    }

    /** A program that runs a pipeline may have a class loader without a name too. */
    private boolean isOfProgram(StackTraceElement caller) {
        try {
            Class.forName(caller.getClassName(), false, program);
            return true;
        } catch (ClassNotFoundException e) {
            return ownClasses.contains(caller.getClassName());
        }
    }

    @Override
    public void close() {
        try {
            Runtime.getRuntime().removeShutdownHook(hook);
        } catch (IllegalStateException e) {
            // The process is already ending.
        }
    }
}
