package io.splashdam.streams.engine.metrics;

import org.jspecify.annotations.Nullable;
import org.slf4j.MDC;

/**
 * Keeps the application and the task for which one of the engine's threads works in SLF4J's MDC. A change of the MDC costs too much
 * for each record, so a task stays there until another one runs or the thread {@linkplain #leaveTask leaves} it.
 *
 * <p>Each thread has its own context. The user's threads have none, so a test driver leaves their MDC alone.
 */
public final class LogContext {
    private static final String APPLICATION = "splashdam.application";
    private static final String TASK = "splashdam.task";
    private static final ThreadLocal<@Nullable LogContext> CURRENT = new ThreadLocal<>();

    private final String applicationId;
    private @Nullable String task;

    private LogContext(String applicationId) {
        this.applicationId = applicationId;
    }

    /** Returns the body of a new thread that works for an application. */
    public static Runnable ofApplication(String applicationId, Runnable body) {
        return () -> {
            CURRENT.set(new LogContext(applicationId));
            MDC.put(APPLICATION, applicationId);
            body.run();
        };
    }

    /** Returns the body of a new thread that works for the same application as the caller. */
    public static Runnable inherited(Runnable body) {
        LogContext context = CURRENT.get();
        return context == null ? body : ofApplication(context.applicationId, body);
    }

    /** Returns null on a thread of the user. */
    static @Nullable LogContext ofCurrentThread() {
        return CURRENT.get();
    }

    /** Called when the thread begins or continues to work for a task. */
    // A task passes the same object each time.
    @SuppressWarnings({"ReferenceEquality", "StringEquality"})
    void enterTask(String id) {
        if (task != id) {
            task = id;
            MDC.put(TASK, id);
        }
    }

    /** Called before work that belongs to no single task. */
    public static void leaveTask() {
        LogContext context = CURRENT.get();
        if (context != null && context.task != null) {
            context.task = null;
            MDC.remove(TASK);
        }
    }
}
