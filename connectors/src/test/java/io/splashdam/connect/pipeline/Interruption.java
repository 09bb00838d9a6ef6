package io.splashdam.connect.pipeline;

import io.splashdam.connect.InterceptedFileSystem;
import io.splashdam.connect.InterceptedFileSystem.Call;
import io.splashdam.streams.LogConnection;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.log.OutputTransaction;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Counts the commits and the changes of files of a running pipeline. After a kill, none of them takes effect any more, as
 * after {@code kill -9}. Thread-safe.
 */
final class Interruption {
    private final AtomicInteger stepsLeft;
    private final boolean isKill;

    private static final class Killed extends RuntimeException {
        private static final long serialVersionUID = 1L;

        Killed() {
            super("killed by the test", null, false, false);
        }
    }

    Interruption(int steps, boolean isKill) {
        this.stepsLeft = new AtomicInteger(steps);
        this.isKill = isKill;
    }

    static Interruption never() {
        return new Interruption(Integer.MAX_VALUE, false);
    }

    /** Returns true if the test has to close the pipeline. */
    boolean isDue() {
        return stepsLeft.get() < 0;
    }

    boolean isKilled() {
        return isKill && isDue();
    }

    Path watch(Path directory) {
        return InterceptedFileSystem.intercept(directory, (call, path) -> step(call == Call.WRITE ? 1 : 0));
    }

    LogClient watch(LogConnection log) {
        return (LogClient) watched(LogClient.class, log);
    }

    private void step(int count) {
        if (stepsLeft.addAndGet(-count) < 0 && isKill) {
            throw new Killed();
        }
    }

    private Object watched(Class<?> type, Object real) {
        return Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, (proxy, method, arguments) -> {
            if (method.getName().matches("commit|beginCommit")) {
                step(1);
            }
            try {
                Object result = method.invoke(real, arguments);
                if (result instanceof OutputTransaction) {
                    return watched(OutputTransaction.class, result);
                }
                return result instanceof LogClient ? watched(LogClient.class, result) : result;
            } catch (InvocationTargetException e) {
                throw e.getCause();
            }
        });
    }
}
