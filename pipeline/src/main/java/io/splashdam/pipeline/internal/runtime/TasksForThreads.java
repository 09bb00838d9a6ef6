package io.splashdam.pipeline.internal.runtime;

import io.splashdam.pipeline.internal.graph.PipelineApplication;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.log.ResetState;
import io.splashdam.streams.engine.pipeline.StoredApplication;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Decides how many tasks a start gives to state that has one task, when its application has got more threads
 * (docs/internals/design/exchange.md). Changes nothing.
 */
public final class TasksForThreads {
    private TasksForThreads() {}

    /**
     * Returns the tasks of the rescale, 1 if no store can use more, or nothing if the threads have not increased. The goal is the partitions of the widest topic
     * before the application, but a rescale needs a multiple of the tasks of other stores. With 8 partitions and a store with 3 tasks, the result is 6.
     */
    public static OptionalInt of(PipelineInstance instance, PipelineApplication application) {
        LogClient logClient = instance.logClient();
        var stored = new StoredApplication(logClient, application.id());
        if (application.outline().followedThreads(logClient) <= 1 || !stored.hasTasksOfOneThread()) {
            return OptionalInt.empty();
        }
        if (stored.state() instanceof ResetState.PendingRescale interrupted) {
            return OptionalInt.of(interrupted.tasks());
        }
        Set<Integer> present = stored.tasksOfStores();
        return IntStream.rangeClosed(1, present.contains(1) ? widestInput(instance, application) : 1)
                .filter(tasks -> present.stream().allMatch(count -> count >= tasks || tasks % count == 0))
                .max();
    }

    private static int widestInput(PipelineInstance instance, PipelineApplication application) {
        return Stream.concat(Stream.of(application), instance.definition().graph().upstream(application).stream())
                .flatMap(part -> part.inputs().stream())
                .mapToInt(instance.logClient()::partitionCount)
                .reduce(1, Math::max);
    }
}
