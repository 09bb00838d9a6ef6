package io.splashdam.streams.engine.task;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.state.ByteSink;
import io.splashdam.streams.engine.operator.Field;
import io.splashdam.streams.engine.serde.Codec;
import io.splashdam.streams.engine.serde.Codecs;
import io.splashdam.streams.serde.JsonSerde;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class KnownKeysTest {
    record Price(String shop, BigDecimal amount) {}

    record Basket(List<String> items) {}

    private final Codec<?> prices = Codecs.forTopic(JsonSerde.of(Price.class).forKeys(), "t");
    private final KnownKeys known = new KnownKeys(prices);

    @Test
    void onlyAnEqualKeyHasKnownBytes() {
        add(known, prices, new Price("a", new BigDecimal("1.0")));

        assertThat(known.find(new Price("a", new BigDecimal("1.0"))))
                .asString()
                .isEqualTo("{\"shop\":\"a\",\"amount\":1.0}");
        assertThat(known.find(new Price("a", new BigDecimal("1.00")))).isNull();
    }

    @Test
    void aKeyThatCanChangeIsNotRemembered() {
        Codec<?> baskets = Codecs.forTopic(JsonSerde.of(Basket.class).forKeys(), "t");
        var ofBaskets = new KnownKeys(baskets);
        var key = new Basket(new ArrayList<>(List.of("tea")));
        add(ofBaskets, baskets, key);

        assertThat(ofBaskets.find(key)).isNull();
    }

    @Test
    void keysThatNeverRepeatAreForgottenAndRepeatedOnesAreFoundAgainLater() {
        for (int i = 0; i < 10_000; i++) {
            add(known, prices, new Price("s" + i, null));
        }
        assertThat(known.find(new Price("s0", null))).isNull();

        var hot = new Price("hot", null);
        for (int i = 0; i < 200_000 && known.find(hot) == null; i++) {
            add(known, prices, hot);
        }
        assertThat(known.find(hot)).isNotNull();
    }

    private static void add(KnownKeys to, Codec<?> codec, Object key) {
        to.add(key, Field.of(key).serialized(codec, new ByteSink(0)));
    }
}
