package io.splashdam.server.api.request;

import io.splashdam.server.net.Connection;
import io.splashdam.server.net.PendingResponse;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/**
 * Ends the requests of a connection that wait for a disk or thread that hangs, after the broker has handed over its
 * partitions. Their client would otherwise find the new leaders only after its own timeout. Owned by the event loop.
 */
public final class UnansweredRequests {
    private static final long CHECK_INTERVAL_MS = 500;

    private final Connection connection;
    private final PartitionLookup lookup;
    private final Deque<Request> requests = new ArrayDeque<>(2);
    private boolean isCheckScheduled;

    private record Request(PendingResponse response, Runnable abandon) {}

    UnansweredRequests(Connection connection, PartitionLookup lookup) {
        this.connection = connection;
        this.lookup = lookup;
    }

    /** Watches a request. {@code abandon} is run regularly while it has no response and partitions are handed over. */
    public void add(PendingResponse response, Runnable abandon) {
        if (lookup.controlPlane() != null) {
            while (!requests.isEmpty() && requests.element().response().isComplete()) {
                requests.remove();
            }
            requests.add(new Request(response, abandon));
            scheduleCheck();
        }
    }

    private void scheduleCheck() {
        if (!isCheckScheduled && !requests.isEmpty()) {
            isCheckScheduled = true;
            var _ = connection.schedule(this::check, CHECK_INTERVAL_MS);
        }
    }

    private void check() {
        isCheckScheduled = false;
        requests.removeIf(each -> each.response().isComplete());
        if (lookup.partitions().hasHandedOver()) {
            List.copyOf(requests).forEach(each -> each.abandon().run());
        }
        scheduleCheck();
    }
}
