package io.splashdam.streams.serde;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RecordCodeTest {
    record Plain(long cents, String city, double share, int count) {
        String label() {
            return city + count;
        }
    }

    record WithConstant(int count) {
        static final List<String> NAMES = List.of("count");
    }

    record Trimmed(String city) {
        Trimmed {
            city = city.trim();
        }
    }

    record Swapped(int low, int high) {
        Swapped(int low, int high) {
            this.low = high;
            this.high = low;
        }
    }

    record Rounded(long cents) {
        @Override
        public long cents() {
            return cents / 100 * 100;
        }
    }

    @Test
    void aRecordWithoutStatementsHoldsItsArguments() {
        assertThat(RecordCode.of(Plain.class)).isEqualTo(new RecordCode(true, false));
        assertThat(RecordCode.of(WithConstant.class)).isEqualTo(new RecordCode(true, true));
    }

    @ParameterizedTest
    @ValueSource(classes = {Trimmed.class, Swapped.class, Rounded.class})
    void anyOtherConstructorOrAccessorIsNotTrusted(Class<?> record) {
        assertThat(RecordCode.of(record).holdsArguments()).isFalse();
    }
}
