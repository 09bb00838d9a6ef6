package io.splashdam.broker.quota;

import io.splashdam.broker.cluster.security.QuotaEntity;
import io.splashdam.broker.cluster.security.SecurityImage;
import io.splashdam.broker.config.QuotaConfig;
import io.splashdam.broker.config.setting.IpLiteral;
import java.net.InetAddress;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Limits the rate of new connections, for each IP address and for the broker (KIP-612). Refused ones are not counted. Thread-safe. */
public final class ConnectionRates {
    private static final QuotaEntity ANY_ADDRESS = new QuotaEntity(null, null, QuotaEntity.DEFAULT);

    private final Supplier<QuotaConfig> config;
    private final Supplier<SecurityImage> image;
    private final Usage ofBroker;
    private final UsageTable byAddress;
    private final Map<InetAddress, Double> limits = new HashMap<>();
    private @Nullable Double defaultLimit;
    private SecurityImage known = SecurityImage.EMPTY;

    /** Creates the limits of a broker. The suppliers return the current settings and quotas. */
    public ConnectionRates(Supplier<QuotaConfig> config, Supplier<SecurityImage> image) {
        this.config = config;
        this.image = image;
        ofBroker = new WindowedUsage(config.get());
        byAddress = new UsageTable(() -> new WindowedUsage(config.get()));
    }

    /**
     * Counts a new connection. Returns the reason why it must be closed, or null if it is within the limits.
     *
     * @param isReserved whether its listener is reserved for brokers, and therefore exempt from the limit of the broker
     * @param nowMs the time of a monotonic clock
     */
    public synchronized @Nullable String admit(InetAddress from, boolean isReserved, long nowMs) {
        refresh();
        Double own = limits.get(from);
        Double limit = own == null ? defaultLimit : own;
        if (limit != null && !fits(byAddress.of(from, own == null ? ANY_ADDRESS : from, nowMs), limit, nowMs)) {
            return "this address opens more than " + limit.longValue()
                    + " connections per second (connection_creation_rate)";
        }
        int total = config.get().connectionsPerSecond();
        return isReserved || fits(ofBroker, total, nowMs)
                ? null
                : "clients open more than " + total + " connections per second (max.connection.creation.rate)";
    }

    private static boolean fits(Usage usage, double limit, long nowMs) {
        boolean fits = usage.add(1, limit, nowMs) == 0;
        if (!fits) {
            usage.add(-1, limit, nowMs);
        }
        return fits;
    }

    @SuppressWarnings("ReferenceEquality")
    private void refresh() {
        SecurityImage current = image.get();
        if (current == known) {
            return;
        }
        known = current;
        defaultLimit = current.quotasOf(ANY_ADDRESS).get(QuotaType.CONNECTION.key());
        limits.clear();
        current.quotas().forEach((entity, values) -> {
            InetAddress address = entity.ip() == null ? null : IpLiteral.parse(entity.ip());
            Double limit = values.get(QuotaType.CONNECTION.key());
            if (address != null && limit != null) {
                limits.put(address, limit);
            }
        });
    }
}
