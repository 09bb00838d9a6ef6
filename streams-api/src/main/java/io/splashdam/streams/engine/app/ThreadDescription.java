package io.splashdam.streams.engine.app;

import io.splashdam.streams.TaskMetadata;
import io.splashdam.streams.ThreadMetadata;
import io.splashdam.streams.engine.metrics.ClientIds;
import java.util.Set;

/** Implements {@link ThreadMetadata}. */
record ThreadDescription(
        String threadName,
        String threadState,
        ClientIds ids,
        Set<TaskMetadata> activeTasks,
        Set<TaskMetadata> standbyTasks)
        implements ThreadMetadata {

    @Override
    public String consumerClientId() {
        return ClientIds.consumer(threadName);
    }

    @Override
    public String restoreConsumerClientId() {
        return ids.restoreConsumer();
    }

    @Override
    public Set<String> producerClientIds() {
        return Set.of(ClientIds.producer(threadName));
    }

    @Override
    public String adminClientId() {
        return ids.admin();
    }
}
