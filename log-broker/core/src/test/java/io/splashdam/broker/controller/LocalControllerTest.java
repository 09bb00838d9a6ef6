package io.splashdam.broker.controller;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.log.disk.MemoryDisk;
import io.splashdam.broker.quorum.LocalQuorum;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class LocalControllerTest {
    @Test
    void producerIdDoesNotWaitForQueuedChanges() throws IOException {
        Queue<Runnable> tasks = new ArrayDeque<>();
        try (LocalQuorum quorum = LocalQuorum.open(new MemoryDisk())) {
            var controller = new LocalController(tasks::add, quorum, "c", 1, UUID::randomUUID, false);
            controller.load();
            var deletion = controller.deleteTopic("orders");
            var id = controller.nextProducerId();

            tasks.remove().run();

            assertThat(id).isCompletedWithValue(0L);
            assertThat(deletion).isDone();
        }
    }
}
