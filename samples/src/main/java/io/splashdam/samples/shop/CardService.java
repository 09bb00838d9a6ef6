package io.splashdam.samples.shop;

import io.splashdam.samples.shop.Checkout.Order;
import io.splashdam.samples.shop.Checkout.Purchase;
import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;

/** Imitates a remote service that declines a few cards, and is overloaded for one minute in every three. Thread-safe. */
final class CardService {
    private static final Duration USUAL_CALL = Duration.ofMillis(1);
    private static final Duration SLOW_CALL = Duration.ofMillis(12);
    private static final long SLOW_FROM_S = 30;
    private static final long SLOW_UNTIL_S = 90;
    private static final long PERIOD_S = 180;
    private static final int CALLS_PER_DECLINE = 1500;

    private final long startedNs = System.nanoTime();

    /** Returns the paid order. Cards are declined at random, so a replayed dead letter nearly always succeeds. */
    Order charge(Purchase purchase) {
        long second = TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - startedNs) % PERIOD_S;
        boolean isOverloaded = second >= SLOW_FROM_S && second < SLOW_UNTIL_S;
        try {
            Thread.sleep((isOverloaded ? SLOW_CALL : USUAL_CALL).toMillis());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        if (ThreadLocalRandom.current().nextInt(CALLS_PER_DECLINE) == 0) {
            throw new CardDeclinedException(purchase.customer().card());
        }
        return purchase.order();
    }
}
