package io.splashdam.broker.share;

import io.splashdam.broker.observe.Counter;
import io.splashdam.broker.observe.MetricPage;
import io.splashdam.broker.observe.MetricSource;
import io.splashdam.broker.share.delivery.AcknowledgeType;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;

/** Counts what happens to the records of all share partitions of a broker. Thread-safe. */
final class ShareMetrics implements MetricSource {
    private final Map<AcknowledgeType, Counter> acknowledged = new EnumMap<>(AcknowledgeType.class);
    private final Counter expired = new Counter();
    private final Counter exhausted = new Counter();
    private final Counter storageFailures = new Counter();

    ShareMetrics() {
        for (AcknowledgeType type : AcknowledgeType.values()) {
            acknowledged.put(type, new Counter());
        }
    }

    void onAcknowledged(AcknowledgeType type, long count) {
        Objects.requireNonNull(acknowledged.get(type)).add(count);
    }

    void onLockExpired(long count) {
        expired.add(count);
    }

    void onExhausted(long count) {
        exhausted.add(count);
    }

    void onStorageFailed() {
        storageFailures.increment();
    }

    @Override
    public void writeTo(MetricPage page) {
        MetricPage.Family byType = page.counter(
                "splashdam_share_acknowledgements_total", "Records that members of share groups have acknowledged.");
        acknowledged.forEach(
                (type, count) -> byType.add(count.value(), "type", type.name().toLowerCase(Locale.ROOT)));
        page.counter("splashdam_share_locks_expired_total", "Records of share groups whose lock has expired.")
                .add(expired.value());
        page.counter("splashdam_share_records_exhausted_total", "Records that have used up their deliveries.")
                .add(exhausted.value());
        page.counter(
                        "splashdam_share_state_failures_total",
                        "Failed reads and writes of the state of share partitions.")
                .add(storageFailures.value());
    }
}
