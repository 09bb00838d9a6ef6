package io.splashdam.streams.engine.async;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.splashdam.streams.engine.async.CallOrder.QueuedCall;
import io.splashdam.streams.kstream.Async.Order;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Compares the order of calls and results with a model that searches plain lists. */
class CallOrderTest {
    private static final int ROUNDS = 300;
    private static final int STEPS = 400;

    private record Asked(int number, @Nullable String key) {}

    @ParameterizedTest
    @EnumSource(Order.class)
    void anyHistoryKeepsOrderAndBounds(Order kind) {
        for (int seed = 0; seed < ROUNDS; seed++) {
            new Walk(kind, seed).run();
        }
    }

    /** Runs one random sequence in which calls are added, started, completed and forwarded. */
    private static final class Walk {
        private final Order kind;
        private final String name;
        private final Random random;
        private final int maxInFlight;
        private final CallOrder<Asked> order;
        private final List<Asked> added = new ArrayList<>();
        private final List<QueuedCall<Asked>> begun = new ArrayList<>(); // not finished
        private final List<Asked> finished = new ArrayList<>();
        private final List<Asked> handedOn = new ArrayList<>();
        private int inFlight;

        Walk(Order kind, int seed) {
            this.kind = kind;
            this.name = kind + ", seed " + seed;
            this.random = new Random(seed);
            this.maxInFlight = 1 + random.nextInt(8);
            this.order = new CallOrder<>(kind, maxInFlight);
        }

        void run() {
            for (int step = 0; step < STEPS; step++) {
                switch (random.nextInt(4)) {
                    case 0 -> add();
                    case 1 -> begin();
                    case 2 -> finish();
                    default -> handOn();
                }
                assertThat(inFlight).as(name).isLessThanOrEqualTo(maxInFlight).isEqualTo(order.inFlight());
                assertThat(order.waiting()).as(name).isEqualTo(added.size() - inFlight - handedOn.size());
            }
            while (!order.isEmpty()) {
                int before = handedOn.size() + begun.size() + finished.size();
                begin();
                finish();
                handOn();
                assertThat(handedOn.size() + begun.size() + finished.size() + inFlight)
                        .as(name + ": it goes on")
                        .isGreaterThanOrEqualTo(Math.min(before, 1));
            }
            expectOrder();
        }

        private void add() {
            String key = random.nextInt(8) == 0 ? null : "k" + random.nextInt(4);
            Asked asked = new Asked(added.size(), key);
            added.add(asked);
            order.add(asked, key);
        }

        private void begin() {
            QueuedCall<Asked> place = order.begin();
            if (place == null) {
                return;
            }
            if (kind == Order.PER_KEY && place.call().key() != null) {
                assertThat(begun)
                        .as(name + ": one call of a key at a time")
                        .noneMatch(
                                other -> place.call().key().equals(other.call().key()));
            }
            begun.add(place);
            inFlight++;
        }

        private void finish() {
            if (!begun.isEmpty()) {
                QueuedCall<Asked> place = begun.remove(random.nextInt(begun.size()));
                finished.add(place.call());
                order.finish(place);
            }
        }

        private void handOn() {
            Asked next = order.pollFinished();
            assertThat(next).as(name).isEqualTo(expectedNext());
            if (next != null) {
                finished.remove(next);
                handedOn.add(next);
                inFlight--;
            }
        }

        private @Nullable Asked expectedNext() {
            if (kind != Order.ORDERED) {
                return finished.isEmpty() ? null : finished.get(0);
            }
            return finished.stream()
                    .filter(asked -> asked.number() == handedOn.size())
                    .findFirst()
                    .orElse(null);
        }

        private void expectOrder() {
            assertThat(handedOn).as(name).containsExactlyInAnyOrderElementsOf(added);
            Map<String, Integer> last = new HashMap<>();
            for (Asked asked : handedOn) {
                String key = kind == Order.ORDERED ? "all" : asked.key();
                if (kind != Order.UNORDERED && key != null) {
                    Integer before = last.put(key, asked.number());
                    assertThat(before == null ? -1 : before).as(name).isLessThan(asked.number());
                }
            }
        }
    }

    @Test
    void keysDoNotWaitForEachOther() {
        CallOrder<String> order = new CallOrder<>(Order.PER_KEY, 10);
        order.add("a1", "a");
        order.add("a2", "a");
        order.add("b1", "b");

        QueuedCall<String> a1 = order.begin();
        QueuedCall<String> b1 = order.begin();

        assertThat(order.begin()).isNull();
        assertThat(List.of(a1.call(), b1.call())).containsExactly("a1", "b1");
        order.finish(b1);
        assertThat(order.pollFinished()).isEqualTo("b1");
        order.finish(a1);
        assertThat(order.begin().call()).isEqualTo("a2");
    }

    @Test
    void resultThatWaitsForAnOlderOneIsStillInFlight() {
        CallOrder<String> order = new CallOrder<>(Order.ORDERED, 2);
        List.of("1", "2", "3").forEach(call -> order.add(call, null));
        order.begin();
        order.finish(order.begin());

        assertThat(order.pollFinished()).isNull();
        assertThat(order.begin()).isNull();
    }

    @Test
    void callFinishesOnce() {
        CallOrder<String> order = new CallOrder<>(Order.UNORDERED, 2);
        order.add("1", null);
        QueuedCall<String> place = order.begin();
        order.finish(place);

        assertThatThrownBy(() -> order.finish(place)).hasMessageContaining("once");
    }
}
