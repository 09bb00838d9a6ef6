package io.splashdam.server.net;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.embedded.EmbeddedChannel;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class TurnQueueTest {
    @Test
    void pauseOfTheProcessDoesNotStopAClientForAsLongAgain() {
        var channel = new EmbeddedChannel();
        channel.freezeTime();
        var queue = new TurnQueue(channel.eventLoop());
        queue.charge(TimeUnit.MINUTES.toNanos(1));
        channel.runPendingTasks();
        assertThat(queue.isOver()).isTrue();

        channel.advanceTimeBy(500, TimeUnit.MILLISECONDS);
        channel.runPendingTasks();

        assertThat(queue.isOver()).isFalse();
    }
}
