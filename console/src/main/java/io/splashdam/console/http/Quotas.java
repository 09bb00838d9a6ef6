package io.splashdam.console.http;

import io.splashdam.broker.console.Page;
import io.splashdam.broker.quota.ClientQuotas;
import io.splashdam.broker.quota.QuotaType;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Applies the quotas of the broker to the users of the console. HTTP has no connection that could be muted, so a user
 * above a quota is refused until the throttle time has passed. Synchronized, because the requests of a user run in parallel.
 */
final class Quotas {
    /** The client id for which quotas are looked up. */
    private static final String CLIENT_ID = "splashdam-console";

    private final @Nullable ClientQuotas quotas;

    /** Has at most one entry for each user and type. */
    private final Map<List<Object>, Throttle> throttles = new HashMap<>();

    /** @param burst identifies the quota, because a new one ends the throttle */
    private record Throttle(long untilNs, double burst) {}

    /** Without a broker, there are no quotas. */
    Quotas(@Nullable ClientQuotas quotas) {
        this.quotas = quotas;
    }

    ClientQuotas.@Nullable Quota find(QuotaType type, String user) {
        return quotas == null || quotas.isEmpty() ? null : quotas.find(type, user, CLIENT_ID);
    }

    /** Counts an amount, and returns for how many milliseconds the user must wait. */
    synchronized long charge(QuotaType type, String user, double amount) {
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

    /** Counts an amount, or throws a {@link Refusal} if the quota is exceeded already. */
    synchronized void admit(QuotaType type, String user, double amount) {
        long waitMs = charge(type, user, 0);
        if (waitMs > 0) {
            long seconds = (waitMs + 999) / 1_000;
            throw new Refusal(
                    Page.TOO_MANY_REQUESTS,
                    "The quota " + type.key() + " of " + user + " is exceeded; try again in " + seconds + " s.",
                    seconds);
        }
        charge(type, user, amount);
    }
}
