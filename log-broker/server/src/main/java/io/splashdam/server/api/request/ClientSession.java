package io.splashdam.server.api.request;

import io.splashdam.broker.access.Authorizer;
import io.splashdam.broker.access.Caller;
import io.splashdam.broker.access.Permissions;
import io.splashdam.broker.cluster.security.AclOperation;
import io.splashdam.broker.partition.Backpressure;
import io.splashdam.broker.quota.ClientQuotas;
import io.splashdam.server.net.Connection;
import io.splashdam.server.wire.RequestHeader;
import java.util.Objects;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** The permissions of a connection's client, and the timer that mutes it. Owned by the connection's event loop. */
public final class ClientSession {
    private static final short API_VERSIONS = 18;

    private final Connection connection;
    private final AdvertisedListener listener;
    private final Authorizer authorizer;
    private final ClientQuotas quotas;
    private final String host;
    private final UnansweredRequests unanswered;
    private final Backpressure.Sender sender = new Backpressure.Sender();
    private @Nullable Permissions permissions;
    private @Nullable Future<?> unmuting;
    private long mutedUntilNs;

    private ClientSession(
            Connection connection,
            AdvertisedListener listener,
            Authorizer authorizer,
            ClientQuotas quotas,
            PartitionLookup lookup) {
        this.connection = connection;
        this.listener = listener;
        this.authorizer = authorizer;
        this.quotas = quotas;
        unanswered = new UnansweredRequests(connection, lookup);
        host = "/" + connection.address().getHostAddress();
    }

    public static ClientSession of(
            Connection connection,
            AdvertisedListener listener,
            Authorizer authorizer,
            ClientQuotas quotas,
            PartitionLookup lookup) {
        if (connection.attachment() instanceof ClientSession session) {
            return session;
        }
        ClientSession session = new ClientSession(connection, listener, authorizer, quotas, lookup);
        connection.attach(session);
        return session;
    }

    /** Returns the context of a request that has just arrived. */
    public RequestContext begin(RequestHeader header, boolean isBetweenBrokers, RequestTimer timer) {
        // ApiVersions arrives before the login.
        if (permissions == null || !permissions.caller().principal().equals(connection.principal())) {
            permissions =
                    authorizer.permissionsOf(new Caller(connection.principal(), connection.address(), listener.name()));
        }
        String clientId = Objects.requireNonNullElse(header.clientId(), "");
        boolean isExempt = quotas.isEmpty()
                || header.apiKey() == API_VERSIONS
                || (isBetweenBrokers
                        && listener.isInterBroker()
                        && permissions.allowsCluster(AclOperation.CLUSTER_ACTION));
        String user = isExempt ? "" : permissions.caller().user();
        RequestThrottle throttle = isExempt
                ? RequestThrottle.NONE
                : new RequestThrottle(
                        type -> quotas.find(type, user, clientId), delayMs -> mute(delayMs, timer.nowNs()));
        return new RequestContext(
                header.version(), clientId, host, permissions, throttle, connection.turns(), connection);
    }

    public UnansweredRequests unanswered() {
        return unanswered;
    }

    public Backpressure.Sender sender() {
        return sender;
    }

    /** Stops reading requests, so that a client gains nothing by ignoring the throttle time (KIP-219). Responses are still sent. */
    private void mute(int delayMs, long nowNs) {
        long untilNs = nowNs + TimeUnit.MILLISECONDS.toNanos(delayMs);
        if (unmuting == null) {
            connection.pause();
        } else if (untilNs - mutedUntilNs > 0) {
            unmuting.cancel(false);
        } else {
            return;
        }
        mutedUntilNs = untilNs;
        unmuting = connection.schedule(this::unmute, delayMs);
    }

    private void unmute() {
        unmuting = null;
        connection.resume();
    }

    public void onClose() {
        sender.cancel();
        if (unmuting != null) {
            unmuting.cancel(false);
        }
    }
}
