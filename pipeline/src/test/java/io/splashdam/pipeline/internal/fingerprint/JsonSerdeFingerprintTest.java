package io.splashdam.pipeline.internal.fingerprint;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.streams.StreamsBuilder;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.serde.JsonSerde;
import java.math.BigDecimal;
import java.time.LocalDate;
import org.junit.jupiter.api.Test;

class JsonSerdeFingerprintTest {
    /** Another hash would count as changed code. The topology has no functions, so the compiler has no influence. */
    @Test
    void theHashIsThatOfTheReleasesWithJackson2() {
        var builder = new StreamsBuilder();
        builder.stream("in", Consumed.with(JsonSerde.of(LocalDate.class), JsonSerde.of(BigDecimal.class)))
                .groupByKey()
                .count();

        assertThat(CodeFingerprint.of(builder.build())).contains("7fcc285553fd719575e3c84e3bb0ecdd");
    }
}
