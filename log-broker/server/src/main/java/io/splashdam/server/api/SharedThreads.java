package io.splashdam.server.api;

import io.splashdam.broker.Broker;
import io.splashdam.server.net.Connection;
import io.splashdam.server.wire.DecodedRequest;
import java.util.List;
import org.apache.kafka.common.message.ApiMessageType;
import org.jspecify.annotations.Nullable;

/** Knows which requests can keep a coordinator, the append thread or the controller busy. Thread-safe. */
final class SharedThreads {
    /** Commits up to this estimated size, which is about a hundred partitions, are always cheap. */
    private static final long SMALL_BYTES = 64 << 10;

    private final SharedThread groups;
    private final SharedThread transactions;
    private final SharedThread append;
    private final SharedThread sharePartitions;

    /** Its queue would keep the requests of closed connections, which no other limit counts. */
    private final SharedThread controller =
            new SharedThread((response, task) -> response.whenComplete((result, failure) -> task.run()));

    /** A listing of groups consists of many requests to the coordinator. */
    private final SharedThread listings =
            new SharedThread((response, task) -> response.whenComplete((result, failure) -> task.run()));

    SharedThreads(Broker broker) {
        groups = new SharedThread((response, task) -> broker.groups().afterQueuedRequests(task));
        transactions =
                new SharedThread((response, task) -> broker.transactions().afterQueuedRequests(task));
        sharePartitions = new SharedThread((response, task) -> broker.shares().afterQueuedRequests(task));
        append = new SharedThread((response, task) -> broker.ring().run(nowMs -> task.run()));
    }

    /** Runs {@code handle} at once, or when the client's previous expensive request has been decided. */
    void admit(Connection connection, DecodedRequest.Request request, SharedThread.Handler handle) {
        SharedThread thread = threadOf(request);
        if (thread == null) {
            handle.run();
        } else {
            thread.admit(connection, handle);
        }
    }

    void onClose(Connection connection) {
        List.of(groups, transactions, append, sharePartitions, controller, listings)
                .forEach(thread -> thread.onClose(connection));
    }

    private @Nullable SharedThread threadOf(DecodedRequest.Request request) {
        boolean isLarge = request.heapBytes() > SMALL_BYTES;
        return switch (ApiMessageType.fromApiKey(request.header().apiKey())) {
            case JOIN_GROUP,
                    SYNC_GROUP,
                    LEAVE_GROUP,
                    CONSUMER_GROUP_HEARTBEAT,
                    STREAMS_GROUP_HEARTBEAT,
                    OFFSET_FETCH,
                    OFFSET_DELETE,
                    DESCRIBE_GROUPS,
                    CONSUMER_GROUP_DESCRIBE,
                    STREAMS_GROUP_DESCRIBE,
                    STREAMS_GROUP_TOPOLOGY_DESCRIPTION_UPDATE,
                    DELETE_GROUPS -> groups;
            case LIST_GROUPS -> listings;
            case OFFSET_COMMIT, TXN_OFFSET_COMMIT -> isLarge ? groups : null;
            case LIST_TRANSACTIONS, DESCRIBE_TRANSACTIONS -> transactions;
            case ADD_PARTITIONS_TO_TXN -> isLarge ? transactions : null;
            case SHARE_FETCH, SHARE_ACKNOWLEDGE -> isLarge ? sharePartitions : null;
            case DESCRIBE_PRODUCERS -> append;
            case CREATE_TOPICS, DELETE_TOPICS, CREATE_PARTITIONS, ALTER_CONFIGS, INCREMENTAL_ALTER_CONFIGS ->
                controller;
            default -> null;
        };
    }
}
