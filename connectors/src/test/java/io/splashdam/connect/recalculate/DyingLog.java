package io.splashdam.connect.recalculate;

import io.splashdam.streams.LogConnection;
import io.splashdam.streams.engine.log.LogAdmin;
import io.splashdam.streams.engine.log.LogClient;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Set;

/** Lets a recalculation die before one of its changes of the log. All its later changes fail too. */
final class DyingLog {
    private static final Set<String> CHANGES = Set.of(
            "transaction",
            "createTopicIfAbsent",
            "deleteTopics",
            "createTopic",
            "setOffsets",
            "fence",
            "deleteRecords");

    private int changesLeft;

    /** Is an error, so that no handler of the product tidies up. */
    static final class Killed extends Error {
        private static final long serialVersionUID = 1L;
    }

    private DyingLog(int changes) {
        this.changesLeft = changes;
    }

    static LogConnection after(int changes, LogConnection log) {
        return new DyingLog(changes).wrap(LogClient.class, log.unwrap(LogClient.class));
    }

    private <T> T wrap(Class<T> type, T real) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(),
                new Class<?>[] {type},
                (proxy, method, arguments) ->
                        method.getName().equals("unwrap") && ((Class<?>) arguments[0]).isInstance(proxy)
                                ? proxy
                                : call(real, method, arguments)));
    }

    private static boolean isRecalculating() {
        return StackWalker.getInstance()
                .walk(frames ->
                        frames.anyMatch(frame -> frame.getClassName().matches(".*[.](Recalculator|Replay|NewSinks)")));
    }

    private Object call(Object real, Method method, Object[] arguments) throws Throwable {
        if (CHANGES.contains(method.getName()) && isRecalculating() && --changesLeft < 0) {
            throw new Killed();
        }
        try {
            Object result = method.invoke(real, arguments);
            if (result instanceof LogClient client) {
                return wrap(LogClient.class, client);
            }
            return result instanceof LogAdmin admin ? wrap(LogAdmin.class, admin) : result;
        } catch (InvocationTargetException e) {
            throw e.getCause();
        }
    }
}
