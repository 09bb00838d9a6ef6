package io.splashdam.streams.engine.simulation;

import io.splashdam.streams.kstream.AsyncCall;
import io.splashdam.streams.kstream.AsyncMapper;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Holds the calls of {@code mapAsync} until the simulation completes them. A commit waits for its calls, so the calls
 * of a step that may commit complete at once.
 */
final class OpenCalls implements AsyncMapper<String, String, String> {
    private final List<Call> open = new ArrayList<>();
    private Object caller;
    private boolean isCommitting;

    private record Call(Object caller, CompletableFuture<String> future, String result) {
        boolean complete() {
            return future.complete(result);
        }
    }

    static String resultOf(String value) {
        return value + "!";
    }

    @Override
    public CompletionStage<String> apply(String key, String value, AsyncCall context) {
        Call call = new Call(caller, new CompletableFuture<>(), resultOf(value));
        if (isCommitting) {
            call.complete();
        } else {
            open.add(call);
        }
        return call.future();
    }

    /** Called before each step of an instance. */
    void beginStep(Object instance, boolean mayCommit) {
        caller = instance;
        isCommitting = mayCommit;
        open.removeIf(call -> mayCommit && call.caller() == instance && call.complete());
    }

    void completeSome(Random random) {
        open.removeIf(call -> random.nextInt(4) == 0 && call.complete());
    }
}
