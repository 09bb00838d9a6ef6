package io.splashdam.server.api.request;

import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.server.net.Connection;
import io.splashdam.server.wire.RequestHeader;
import java.util.List;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Measures how long requests take and notifies the listeners. Thread-safe. */
public final class RequestTimer {
    private static final Logger log = LoggerFactory.getLogger(RequestTimer.class);

    private final LongSupplier nanoClock;
    private final List<RequestListener> listeners;

    /**
     * Creates a watch.
     *
     * @param nanoClock returns the time in nanoseconds, like {@link System#nanoTime}
     */
    public RequestTimer(LongSupplier nanoClock, RequestListener... listeners) {
        this.nanoClock = nanoClock;
        this.listeners = List.of(listeners);
    }

    public long nowNs() {
        return nanoClock.getAsLong();
    }

    /** Called when a request was received. */
    public TimedRequest begin(RequestHeader header, Connection connection) {
        if (log.isDebugEnabled()) {
            log.debug("Received {} version {} on {}", header.apiName(), header.version(), connection);
        }
        for (int i = 0; i < listeners.size(); i++) {
            listeners.get(i).onReceived(header);
        }
        return new TimedRequest(header, connection, nanoClock.getAsLong());
    }

    /** A request that is being handled. {@code ended} must be called once. */
    public final class TimedRequest {
        private final RequestHeader header;
        private final Connection connection;
        private final long startNs;

        private TimedRequest(RequestHeader header, Connection connection, long startNs) {
            this.header = header;
            this.connection = connection;
            this.startNs = startNs;
        }

        public void error(ErrorCode error) {
            if (!error.isNone()) {
                error(error.code());
            }
        }

        public void error(short errorCode) {
            for (int i = 0; i < listeners.size(); i++) {
                listeners.get(i).onError(header, errorCode);
            }
        }

        public void ended() {
            ended(0);
        }

        public void ended(long wantedWaitMs) {
            long tookNs = nanoClock.getAsLong() - startNs;
            for (int i = 0; i < listeners.size(); i++) {
                listeners.get(i).onCompleted(header, connection, tookNs, wantedWaitMs);
            }
        }
    }
}
