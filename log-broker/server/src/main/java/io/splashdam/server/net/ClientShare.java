package io.splashdam.server.net;

import io.netty.channel.EventLoop;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Holds what one client uses of the {@link SharedLimits}. A client is a user, or an address if there is no user. Until
 * its login, a connection is a client of its own. Thread-safe.
 *
 * @param requests the frames that are being received or processed
 * @param responses the encoded responses that have not been written
 * @param heap the estimated size of the decoded requests that have no response yet
 * @param readAheadBytes what blocked connections have received beyond their frames
 */
record ClientShare(
        String name,
        MemoryBudget.Account requests,
        MemoryBudget.Account responses,
        MemoryBudget.Account heap,
        AtomicLong readAheadBytes,
        Map<EventLoop, TurnQueue> queues) {
    private static final long MAX_READ_AHEAD_BYTES = 8 << 20;

    ClientShare(String name, MemoryBudget requests, MemoryBudget responses, MemoryBudget heap) {
        this(
                name,
                requests.newAccount(),
                responses.newAccount(),
                heap.newAccount(),
                new AtomicLong(),
                new ConcurrentHashMap<>());
    }

    TurnQueue queueOn(EventLoop loop) {
        return queues.computeIfAbsent(loop, TurnQueue::new);
    }

    /** Returns whether the connections may read more than the minimum at a time. */
    boolean mayReadAhead() {
        return readAheadBytes.get() <= MAX_READ_AHEAD_BYTES;
    }
}
