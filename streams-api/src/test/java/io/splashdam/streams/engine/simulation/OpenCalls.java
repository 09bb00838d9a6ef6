package io.splashdam.streams.engine.simulation;

import io.splashdam.streams.kstream.Async;
import io.splashdam.streams.kstream.AsyncCall;
import io.splashdam.streams.kstream.AsyncMapper;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Is the service behind {@code mapAsync}. Most calls end after a few steps. Some are slow, some fail, and some are never
 * answered. It checks that an id never names two records.
 */
final class OpenCalls implements AsyncMapper<String, String, String> {
    private final Random random;
    private final List<Call> open = new ArrayList<>();
    private final Map<String, String> recordsById = new HashMap<>();

    /** One of so many calls is slow, as many fail, and as many get no answer. */
    private final int troubleInterval;

    private String application = "";

    /** @param slowness the call ends in one of so many steps */
    private record Call(int slowness, Runnable end) {}

    OpenCalls(long seed) {
        random = new Random(new SplittableRandom(~seed).nextLong());
        troubleInterval = 20 << random.nextInt(5);
    }

    static String resultOf(String value) {
        return value + "!";
    }

    /** Lets each call succeed in the end. */
    static Async withRetries(Async how) {
        return how.withTimeout(Duration.ofSeconds(2)).withRetries(100, Duration.ofMillis(20), Duration.ofMillis(100));
    }

    @Override
    public CompletionStage<String> apply(String key, String value, AsyncCall context) {
        if (context.hasId()) {
            expectOneRecord(application + " " + context.id(), key + "=" + value);
        }
        CompletableFuture<String> future = new CompletableFuture<>();
        switch (random.nextInt(troubleInterval)) {
            case 0 -> open.add(new Call(40, () -> future.complete(resultOf(value))));
            case 1 -> open.add(new Call(3, () -> future.completeExceptionally(new IOException("503"))));
            case 2 -> Trace.print("%s: the call for %s gets no answer", application, value);
            default -> open.add(new Call(2, () -> future.complete(resultOf(value))));
        }
        return future;
    }

    private void expectOneRecord(String id, String record) {
        String first = recordsById.putIfAbsent(id, record);
        if (first != null && !first.equals(record)) {
            throw new AssertionError(
                    "Expected one record with the id " + id + ", but found " + first + " and " + record);
        }
    }

    /** Called before an application works. */
    void setCaller(String applicationId) {
        application = applicationId;
    }

    void endSome() {
        List<Call> ending = new ArrayList<>();
        open.removeIf(call -> random.nextInt(call.slowness()) == 0 && ending.add(call));
        ending.forEach(call -> call.end().run());
    }
}
