package io.splashdam.broker.quota;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.splashdam.broker.cluster.security.QuotaEntity;
import io.splashdam.broker.cluster.security.SecurityImage;
import io.splashdam.broker.config.BrokerConfig;
import io.splashdam.broker.config.QuotaConfig;
import io.splashdam.broker.config.setting.IpLiteral;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.apache.kafka.common.metrics.MetricConfig;
import org.apache.kafka.common.metrics.Quota;
import org.apache.kafka.common.metrics.stats.Rate;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ClientQuotasTest {
    private static final QuotaConfig CONFIG = BrokerConfig.defaults().quota();
    private static final MetricConfig KAFKA =
            new MetricConfig().samples(11).timeWindow(1, TimeUnit.SECONDS).quota(Quota.upperBound(1000));

    private final Map<QuotaEntity, Map<String, Double>> limits = new HashMap<>();
    private long nowMs = 1_000_000;
    private final ClientQuotas quotas = new ClientQuotas(CONFIG, this::image, () -> nowMs);

    @ParameterizedTest
    @ValueSource(ints = {100, 1_000, 5_000, 30_000})
    void throttleTimesAreWithinTenPercentOfKafkas(int maxBytes) {
        limit("alice", null, QuotaType.PRODUCE, 1000);
        var random = new Random(maxBytes);
        var rate = new Rate();
        double ours = 0;
        double kafkas = 0;
        for (int i = 0; i < 5_000; i++) {
            int bytes = random.nextInt(maxBytes);
            rate.record(KAFKA, bytes, nowMs);
            long expectedMs =
                    Math.max(0, Math.round((rate.measure(KAFKA, nowMs) / 1000 - 1) * rate.windowSize(KAFKA, nowMs)));
            ours += quotas.find(QuotaType.PRODUCE, "alice", "client-" + i).use(bytes);
            kafkas += expectedMs;
            nowMs += expectedMs + random.nextInt(20);
        }
        assertThat(ours / kafkas).isCloseTo(1, within(0.1));
    }

    @Test
    void mutationsAreThrottledLikeKafkas() {
        limit("alice", null, QuotaType.MUTATION, 1000);
        var random = new Random(1);
        var bucket = new org.apache.kafka.common.metrics.stats.TokenBucket();
        for (int i = 0; i < 1_000; i++) {
            int partitions = random.nextInt(10_000);
            bucket.record(KAFKA, partitions, nowMs);
            assertThat(quotas.find(QuotaType.MUTATION, "alice", "").use(partitions))
                    .isCloseTo((int) Math.max(0, -bucket.measure(KAFKA, nowMs)), within(1));
            nowMs += random.nextInt(11_000);
        }
    }

    @Test
    void mostSpecificQuotaApplies() {
        String[][] ascending = {
            {null, ""}, {null, "c"}, {"", null}, {"", ""}, {"", "c"}, {"u", null}, {"u", ""}, {"u", "c"}
        };
        for (int i = 0; i < ascending.length; i++) {
            limit(ascending[i][0], ascending[i][1], QuotaType.FETCH, i + 1);
            assertThat(quotas.find(QuotaType.FETCH, "u", "c").burst()).isEqualTo(10.0 * (i + 1));
        }
        assertThat(quotas.find(QuotaType.PRODUCE, "u", "c")).isNull();
    }

    @Test
    void tooManyClientIdsShareOneUsagePerUser() {
        limit(null, QuotaEntity.DEFAULT, QuotaType.PRODUCE, 1);
        for (int i = 0; i <= UsageTable.MAX_TRACKED; i++) {
            assertThat(quotas.find(QuotaType.PRODUCE, "eve", "id-" + i).use(10)).isZero();
        }
        assertThat(quotas.find(QuotaType.PRODUCE, "eve", "another").use(10)).isPositive();
        assertThat(quotas.find(QuotaType.PRODUCE, "alice", "hers").use(10)).isZero();
    }

    @Test
    void batchAboveTheQuotaCanBeFetchedEventually() {
        limit("alice", null, QuotaType.FETCH, 1000);
        var quota = quotas.find(QuotaType.FETCH, "alice", "");
        quota.use(1);
        var first = quota.useIfItFits(50_000);
        nowMs += first.throttleMs();
        assertThat(first.isAdmitted()).isFalse();
        assertThat(quota.useIfItFits(50_000).isAdmitted()).isTrue();
    }

    @Test
    void floodingAddressDoesNotUseUpTheRateOfTheBroker() {
        limits.put(new QuotaEntity(null, null, "::1"), Map.of(QuotaType.CONNECTION.key(), 1.0));
        var rates =
                new ConnectionRates(BrokerConfig.of(Map.of("max.connection.creation.rate", "3"))::quota, this::image);
        assertThat(admitted(rates, "0::1", false)).isEqualTo(10);
        assertThat(admitted(rates, "10.0.0.1", false)).isEqualTo(20);
        assertThat(admitted(rates, "10.0.0.2", true)).isEqualTo(100);
        nowMs += 11_000;
        assertThat(admitted(rates, "::1", false)).isEqualTo(10);
    }

    private long admitted(ConnectionRates rates, String address, boolean isReserved) {
        return IntStream.range(0, 100)
                .filter(i -> rates.admit(IpLiteral.parse(address), isReserved, nowMs) == null)
                .count();
    }

    private SecurityImage image() {
        return new SecurityImage(Map.of(), Set.of(), limits);
    }

    private void limit(String user, String clientId, QuotaType type, double value) {
        limits.put(new QuotaEntity(user, clientId, null), Map.of(type.key(), value));
    }
}
