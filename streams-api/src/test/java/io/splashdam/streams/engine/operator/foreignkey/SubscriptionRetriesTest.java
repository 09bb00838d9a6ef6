package io.splashdam.streams.engine.operator.foreignkey;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.streams.engine.operator.Field;
import io.splashdam.streams.engine.operator.Row;
import io.splashdam.streams.engine.serde.StandardCodecs;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class SubscriptionRetriesTest {
    private final SubscriptionRetries retries = new SubscriptionRetries(StandardCodecs.INTEGER);
    private int sent;

    @BeforeEach
    void countSubscriptions() {
        retries.setSender((row, foreignKey) -> sent++);
    }

    private static Row row(int key) {
        return new Row(Field.of(key), Field.NULL, 0, List.of(), null);
    }

    private void receiveOutdatedResponse(int key) {
        retries.onOutdatedResponse(row(key));
        retries.retry(row(key), "foreign");
    }

    @Test
    void aRowIsRetriedOnceUntilItChanges() {
        receiveOutdatedResponse(1);
        receiveOutdatedResponse(1);
        receiveOutdatedResponse(1);
        assertThat(sent).isEqualTo(1);

        assertThat(retries.end(row(1))).isTrue();
        receiveOutdatedResponse(1);
        assertThat(sent).isEqualTo(2);
    }

    @Test
    void valuesThatNeverMatchAreRetriedOnceAndThenForgotten() {
        int keys = SubscriptionRetries.MAX_UNRESOLVED_KEYS + 1;

        for (int round = 0; round < 2; round++) {
            for (int key = 0; key < keys; key++) {
                receiveOutdatedResponse(key);
            }
        }

        assertThat(sent).isEqualTo(keys);
        assertThat(retries.end(row(0))).isFalse();
        assertThat(retries.end(row(1))).isTrue();
    }
}
