package io.splashdam.streams.engine.timer;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;
import java.util.function.Consumer;

/**
 * Calls an action that Java's compiler cannot inline into the caller, because its method handle is not a constant. A large action would otherwise
 * be compiled again with each method above it (docs/internals/performance-notes.md#timers).
 */
final class SeparateCall<T> {
    private final MethodHandle action;

    SeparateCall(Consumer<T> action) {
        try {
            this.action = MethodHandles.publicLookup()
                    .findVirtual(Consumer.class, "accept", MethodType.methodType(void.class, Object.class))
                    .bindTo(action);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("Expected Consumer to have the method accept, but it does not", e);
        }
    }

    /** Throws what the action throws. Functions in Kotlin and Scala may throw checked exceptions. */
    void accept(T argument) {
        try {
            action.invokeExact((Object) argument);
        } catch (Throwable e) {
            SeparateCall.<RuntimeException>rethrow(e);
        }
    }

    @SuppressWarnings("unchecked")
    private static <E extends Throwable> void rethrow(Throwable failure) throws E {
        throw (E) failure;
    }
}
