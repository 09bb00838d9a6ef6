package io.splashdam.streams.engine.operator.foreignkey;

import io.splashdam.state.ByteSink;
import io.splashdam.streams.engine.operator.foreignkey.ResultMessage.Kind;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Decides when a left row is joined. The changes of the row arrive in their order, and so do the responses of each
 * foreign key, but these sequences can interleave in any way. Owned by the task's thread.
 *
 * <pre>
 *   1: flags | 16: version, if the row exists | for each kept response: 8: timestamp | {@link ResultMessage}
 * </pre>
 */
final class RowStatus {
    private static final int HAS_VERSION = 1;
    private static final int HAS_PARTNER = 2;
    private static final int IS_SUBSCRIBED = 4;

    /** Null if the left row does not exist. */
    private @Nullable ValueHash version;

    private boolean hasPartner;
    /** True only if an {@code UNSUBSCRIBED} is certain to follow when the row is deleted. */
    private boolean isSubscribed;
    /** The last response of each foreign key, if it is for another version. That version may still arrive. */
    private final List<Response> kept = new ArrayList<>();

    private record Response(long timestampMs, ResultMessage message) {}

    /** Holds the right value of a result, if there is one, and the timestamp of the result. */
    record Partner(@Nullable CarriedValue value, long timestampMs) {}

    RowStatus(byte @Nullable [] stored) {
        if (stored != null) {
            ByteBuffer bytes = ByteBuffer.wrap(stored);
            int flags = bytes.get();
            version = (flags & HAS_VERSION) != 0 ? new ValueHash(bytes.getLong(), bytes.getLong()) : null;
            hasPartner = (flags & HAS_PARTNER) != 0;
            isSubscribed = (flags & IS_SUBSCRIBED) != 0;
            while (bytes.hasRemaining()) {
                kept.add(new Response(bytes.getLong(), ResultMessage.read(bytes)));
            }
        }
    }

    /** Applies a change of the left row. Returns what it is joined with, or null if it has to wait for a response. */
    @Nullable
    Partner onRow(ResultMessage row, long timestampMs) {
        version = row.value() == null ? null : row.version();
        // A deletion waits for its response if it can, because that has the timestamp of the partner.
        if (version == null && !isSubscribed) {
            return deletion(timestampMs);
        }
        for (Response early : kept) {
            if (early.message.version().equals(version)) {
                return onResponse(early.message, early.timestampMs);
            }
        }
        return null;
    }

    /** Applies a response of the right table. Returns what the row is joined with, or null if its result stays. */
    @Nullable
    Partner onResponse(ResultMessage response, long timestampMs) {
        kept.removeIf(earlier -> Arrays.equals(earlier.message.foreignKey(), response.foreignKey()));
        if (response.kind() == Kind.UNSUBSCRIBED) {
            boolean isDeleted = isSubscribed && version == null;
            isSubscribed = false;
            return isDeleted ? deletion(timestampMs) : null;
        }
        if (!response.version().equals(version)) {
            kept.add(new Response(timestampMs, response));
            return null;
        }
        boolean isChange = hasPartner || response.kind() == Kind.PARTNER;
        isSubscribed = true;
        hasPartner = response.value() != null;
        return isChange ? new Partner(response.value(), timestampMs) : null;
    }

    private Partner deletion(long timestampMs) {
        hasPartner = false;
        return new Partner(null, timestampMs);
    }

    /** Returns the bytes to store, or null if nothing has to be remembered. */
    byte @Nullable [] toBytes(ByteSink buffer) {
        int flags = (version != null ? HAS_VERSION : 0)
                | (hasPartner ? HAS_PARTNER : 0)
                | (isSubscribed ? IS_SUBSCRIBED : 0);
        buffer.clear();
        buffer.writeByte(flags);
        SubscriptionMessage.writeHash(version, buffer);
        for (Response response : kept) {
            buffer.writeLong(response.timestampMs);
            response.message.write(buffer);
        }
        return flags == 0 && kept.isEmpty() ? null : Arrays.copyOf(buffer.array(), buffer.size());
    }
}
