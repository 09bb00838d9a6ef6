package io.splashdam.console.errors;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.streams.errors.LateRecordException;
import org.junit.jupiter.api.Test;

class FailureTest {
    @Test
    void lateRecordCannotBeReplayed() {
        assertThat(obstacle(LateRecordException.class)).contains("count it twice");
        assertThat(obstacle(IllegalStateException.class)).isEmpty();
    }

    private static String obstacle(Class<?> exception) {
        return new Failure(exception.getName(), "", "orders", 0, 7, "", -1).obstacle();
    }
}
