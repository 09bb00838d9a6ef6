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

    @Test
    void theStatusOfAResponseIsAPartOfTheError() {
        var failure = new Failure(
                "", "https://shop.example answered 422 order 17 is unknown", "orders", null, 0, 7, "", -1, "", "");

        assertThat(failure.pattern()).isEqualTo("https://shop.example answered 422 order … is unknown");
    }

    private static String obstacle(Class<?> exception) {
        return new Failure(exception.getName(), "", "orders", null, 0, 7, "", -1, "", "").obstacle();
    }
}
