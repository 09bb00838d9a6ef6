package io.splashdam.broker.telemetry;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.limit.Budget;
import io.splashdam.broker.limit.Owner;
import java.time.Instant;
import org.junit.jupiter.api.Test;

class ExpiringMapTest {
    private static final Owner EVE = Owner.named("eve");

    private long nowMs;
    private final Budget budget = new Budget("limit", 100_000, shortage -> {});
    private final ExpiringMap<String, Integer> map = new ExpiringMap<>(budget, () -> Instant.ofEpochMilli(nowMs), 100);

    @Test
    void aUserAtHerLimitReplacesHerValuesAndLeavesRoomForOthers() {
        assertThat(map.put("a", 1, EVE, 70_000, "")).isTrue();
        assertThat(map.put("b", 2, EVE, 10_000, "")).isFalse();
        assertThat(map.put("a", 3, EVE, 70_000, "")).isTrue();
        assertThat(map.put("c", 4, Owner.named("alice"), 10_000, "")).isTrue();
        assertThat(map.values()).containsExactly(3, 4);
    }

    @Test
    void valuesThatAreNotRenewedReleaseTheirBytes() {
        map.put("a", 1, EVE, 10, "");
        map.put("b", 2, EVE, 10, "");
        nowMs = 99;
        assertThat(map.renew("a")).isTrue();
        nowMs = 100;
        assertThat(map.values()).containsExactly(1);
        nowMs = 199;
        assertThat(map.renew("a")).isFalse();
        assertThat(budget.used()).isZero();
    }
}
