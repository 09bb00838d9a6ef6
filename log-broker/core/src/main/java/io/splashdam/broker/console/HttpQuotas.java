package io.splashdam.broker.console;

import io.splashdam.broker.quota.ClientQuotas;
import io.splashdam.broker.quota.QuotaType;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Applies the quotas of the broker to the users of an HTTP port. HTTP has no connection that could be muted, so a user
 * above a quota is refused until the throttle time has passed. Synchronized, because the requests of a user run in parallel.
 */
public final class HttpQuotas {
    private static final double NS_PER_PERCENT = 1e7;

    private final @Nullable ClientQuotas quotas;
    private final String clientId;

    /** Has at most one entry for each user and type. */
    private final Map<List<Object>, Throttle> throttles = new HashMap<>();

    /** @param burst identifies the quota, because a new one ends the throttle */
    private record Throttle(long untilNs, double burst) {}

    /** Refuses a request, which should get status 429. */
    public static final class Exceeded extends RuntimeException {
        private static final long serialVersionUID = 1;

        /** The value for {@code Retry-After}. */
        public final long seconds;

        Exceeded(QuotaType type, String user, long seconds) {
            super(
                    "The quota " + type.key() + " of " + user + " is exceeded; try again in " + seconds + " s.",
                    null,
                    false,
                    false);
            this.seconds = seconds;
        }
    }

    /** Looks quotas up for a client id. Without a broker, there are none. */
    public HttpQuotas(@Nullable ClientQuotas quotas, String clientId) {
        this.quotas = quotas;
        this.clientId = clientId;
    }

    private ClientQuotas.@Nullable Quota find(QuotaType type, String user) {
        return quotas == null || quotas.isEmpty() ? null : quotas.find(type, user, clientId);
    }

    /** Counts an amount, and returns for how many milliseconds the user must wait. */
    public synchronized long charge(QuotaType type, String user, double amount) {
        ClientQuotas.Quota quota = find(type, user);
        if (quota == null) {
            return 0;
        }
        long nowNs = System.nanoTime();
        List<Object> key = List.of(type, user);
        long waitNs = TimeUnit.MILLISECONDS.toNanos(quota.use(amount));
        Throttle before = throttles.get(key);
        if (before != null && before.burst == quota.burst()) {
            waitNs = Math.max(waitNs, before.untilNs - nowNs);
        }
        // Usage on other listeners is forgotten with its window, as it is for a new connection there.
        if (amount > 0 && waitNs > 0) {
            throttles.put(key, new Throttle(nowNs + waitNs, quota.burst()));
        }
        return TimeUnit.NANOSECONDS.toMillis(waitNs);
    }

    /** Counts an amount, or throws {@link Exceeded} if the quota is exceeded already. */
    public synchronized void admit(QuotaType type, String user, double amount) {
        long waitMs = charge(type, user, 0);
        if (waitMs > 0) {
            throw new Exceeded(type, user, (waitMs + 999) / 1_000);
        }
        charge(type, user, amount);
    }

    /** Runs a request within {@code request_percentage}. Only processor time counts, because a request also waits. */
    public <T> T timed(String user, Supplier<T> request) {
        if (find(QuotaType.REQUEST, user) == null) {
            return request.get();
        }
        admit(QuotaType.REQUEST, user, 0);
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        long startNs = threads.getCurrentThreadCpuTime();
        try {
            return request.get();
        } finally {
            charge(QuotaType.REQUEST, user, (threads.getCurrentThreadCpuTime() - startNs) / NS_PER_PERCENT);
        }
    }
}
