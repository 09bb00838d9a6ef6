package io.splashdam.server.net;

import io.netty.channel.Channel;
import java.util.ArrayDeque;

/**
 * Writes the responses of a connection in the order of their requests, and counts what they hold until they are written.
 * Owned by the connection's event loop.
 */
final class ResponseQueue {
    private final Connection connection;
    private final Channel channel;
    private final ListenerSettings settings;
    private final ArrayDeque<PendingResponse> pendingResponses = new ArrayDeque<>();

    /** Bytes of requests that have no response yet. */
    private long heldBytes;

    /** Responses that were handed to the socket but have not been written completely. */
    private int unsentResponses;

    /** Bytes of {@link #unsentResponses}. */
    private long unsentBytes;

    /** The memory of {@link #unsentResponses}. Records that are sent from their files need none. */
    private long unsentMemoryBytes;

    private long writtenCount;

    ResponseQueue(Connection connection, Channel channel, ListenerSettings settings) {
        this.connection = connection;
        this.channel = channel;
        this.settings = settings;
    }

    /** Returns whether the limits of the connection allow another request. */
    boolean hasRoom() {
        return pendingResponses.size() + unsentResponses < settings.maxFramesPerConnection()
                && heldBytes < settings.maxHeldBytesPerConnection()
                && unsentBytes < settings.maxResponseBytesPerConnection();
    }

    void add(PendingResponse response) {
        heldBytes += response.frameBytes();
        pendingResponses.add(response);
    }

    /**
     * Writes all responses before the first pending one, with one flush. Returns whether there were any, including
     * those that send nothing.
     */
    boolean write() {
        boolean hasResponded = false;
        boolean hasWritten = false;
        PendingResponse response;
        while ((response = pendingResponses.peek()) != null) {
            Payload payload = response.payload();
            if (payload == null) {
                break;
            }
            hasResponded = true;
            pendingResponses.poll();
            heldBytes -= response.frameBytes();
            response.releaseRequest();
            if (payload != Payload.NONE) {
                hasWritten = true;
                unsentResponses++;
                unsentBytes += payload.bytes();
                unsentMemoryBytes += payload.memoryBytes();
                payload.writeTo(
                        channel, channel.newPromise().addListener(new PendingResponse.Written(connection, payload)));
            }
        }
        if (hasWritten) {
            channel.flush();
        }
        return hasResponded;
    }

    void onWritten(long bytes, long memoryBytes) {
        writtenCount++;
        unsentMemoryBytes -= memoryBytes;
        unsentResponses--;
        unsentBytes -= bytes;
    }

    /** Returns whether a response has not been handed to the socket yet. */
    boolean hasPending() {
        return !pendingResponses.isEmpty();
    }

    /** Returns whether all responses have been written completely. */
    boolean isEmpty() {
        return pendingResponses.isEmpty() && unsentResponses == 0;
    }

    long memoryBytes() {
        return unsentMemoryBytes
                + pendingResponses.stream()
                        .mapToLong(PendingResponse::memoryBytes)
                        .sum();
    }

    long writtenCount() {
        return writtenCount;
    }

    void discardPending() {
        PendingResponse response;
        while ((response = pendingResponses.poll()) != null) {
            response.discard();
            response.releaseRequest();
        }
        heldBytes = 0;
    }
}
