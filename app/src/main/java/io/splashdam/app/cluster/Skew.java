package io.splashdam.app.cluster;

import io.splashdam.app.cluster.ClusterStatus.BrokerRow;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** By how many percent the online broker with the most leaders, replicas or bytes exceeds the mean. */
record Skew(long leadersPercent, long replicasPercent, long bytesPercent) {
    static Skew of(List<BrokerRow> brokers) {
        return new Skew(
                percent(over(brokers, BrokerRow::leaders)),
                percent(over(brokers, BrokerRow::replicas)),
                percent(over(brokers, BrokerRow::bytes)));
    }

    /** Returns the statistics of a value over the online brokers for which it is known. */
    static LongSummaryStatistics over(List<BrokerRow> brokers, Function<BrokerRow, @Nullable Long> value) {
        return brokers.stream()
                .filter(BrokerRow::online)
                .map(value)
                .filter(Objects::nonNull)
                .mapToLong(Long::longValue)
                .summaryStatistics();
    }

    private static long percent(LongSummaryStatistics values) {
        return values.getSum() == 0 ? 0 : Math.round(100 * (values.getMax() / values.getAverage() - 1));
    }
}
