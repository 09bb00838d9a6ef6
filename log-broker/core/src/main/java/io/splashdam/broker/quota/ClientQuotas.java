package io.splashdam.broker.quota;

import io.splashdam.broker.cluster.security.QuotaEntity;
import io.splashdam.broker.cluster.security.SecurityImage;
import io.splashdam.broker.config.QuotaConfig;
import io.splashdam.broker.limit.Owner;
import io.splashdam.broker.observe.MetricPage;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Tracks the quotas of users and client ids for all listeners of a broker. Thread-safe. */
public final class ClientQuotas {
    private final QuotaConfig config;
    private final Supplier<SecurityImage> image;
    private final LongSupplier clockMs;
    private final Map<QuotaType, UsageTable> tables = new ConcurrentHashMap<>();

    /**
     * Creates a tracker without any usage.
     *
     * @param clockMs a monotonic clock
     */
    public ClientQuotas(QuotaConfig config, Supplier<SecurityImage> image, LongSupplier clockMs) {
        this.config = config;
        this.image = image;
        this.clockMs = clockMs;
    }

    /** Returns whether no quota is set. */
    public boolean isEmpty() {
        return image.get().quotas().isEmpty();
    }

    /** Returns the most specific quota that applies to a client, or null if there is none. The user takes precedence (KIP-55). */
    public @Nullable Quota find(QuotaType type, String user, String clientId) {
        SecurityImage current = image.get();
        for (String userPart : Arrays.asList(user, QuotaEntity.DEFAULT, null)) {
            for (String clientPart : Arrays.asList(clientId, QuotaEntity.DEFAULT, null)) {
                Double limit = current.quotasOf(new QuotaEntity(userPart, clientPart, null))
                        .get(type.key());
                if (limit != null) {
                    // A hash limits the memory of the tables.
                    String trackedId = Long.toHexString(Owner.named(clientId).id());
                    var key = new QuotaEntity(
                            userPart == null ? null : user, clientPart == null ? null : trackedId, null);
                    return new Quota(type, limit, key, QuotaEntity.DEFAULT.equals(clientPart) ? user : key);
                }
            }
        }
        return null;
    }

    /** Adds the number of clients whose usage is tracked, for the kind of quota that has most. */
    public void writeTo(MetricPage page) {
        int most = 0;
        for (UsageTable table : tables.values()) {
            synchronized (table) {
                most = Math.max(most, table.size());
            }
        }
        page.bound("quota clients", most, UsageTable.MAX_TRACKED);
    }

    private UsageTable newTable(QuotaType type) {
        return new UsageTable(() -> type == QuotaType.MUTATION
                ? new TokenBucket(config.mutationBurstSeconds())
                : new WindowedUsage(config));
    }

    /**
     * Holds the result of an attempt to use a quota.
     *
     * @param isAdmitted whether the amount was counted
     * @param throttleMs how long the client must wait
     */
    public record Attempt(boolean isAdmitted, int throttleMs) {}

    /** Represents the quota of one client. Other clients may share its usage. */
    public final class Quota {
        private final QuotaType type;
        private final double limit;
        private final Object key;
        private final Object keyIfFull;
        private final UsageTable table;

        private Quota(QuotaType type, double limit, Object key, Object keyIfFull) {
            this.type = type;
            this.limit = limit;
            this.key = key;
            this.keyIfFull = keyIfFull;
            table = tables.computeIfAbsent(type, ClientQuotas.this::newTable);
        }

        /** Returns the largest amount that an idle client can use without waiting. */
        public double burst() {
            return limit * (config.windows() - 1) * config.windowMs() / 1000;
        }

        /** Counts an amount, and returns the milliseconds that the client must wait. A negative amount is a refund. */
        public int use(double amount) {
            synchronized (table) {
                long nowMs = clockMs.getAsLong();
                int throttleMs = table.of(key, keyIfFull, nowMs).add(amount, limit, nowMs);
                // A pause of the JVM counts as request time, so its effect is limited.
                return type == QuotaType.REQUEST ? (int) Math.min(throttleMs, config.windowMs()) : throttleMs;
            }
        }

        /** Counts an amount unless the quota is exceeded already. */
        public Attempt useUnlessExceeded(double amount) {
            synchronized (table) {
                int throttleMs = use(0);
                if (throttleMs == 0) {
                    use(amount);
                }
                return new Attempt(throttleMs == 0, throttleMs);
            }
        }

        /** Counts an amount if it fits. An idle client is always admitted, or it could never fetch a batch above {@link #burst}. */
        public Attempt useIfItFits(double amount) {
            synchronized (table) {
                long nowMs = clockMs.getAsLong();
                Usage usage = table.of(key, keyIfFull, nowMs);
                boolean isIdle = usage.isEmpty(nowMs);
                int throttleMs = usage.add(amount, limit, nowMs);
                boolean isAdmitted = throttleMs == 0 || isIdle;
                if (!isAdmitted) {
                    usage.add(-amount, limit, nowMs);
                }
                return new Attempt(isAdmitted, throttleMs);
            }
        }
    }
}
