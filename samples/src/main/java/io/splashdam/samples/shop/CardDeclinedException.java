package io.splashdam.samples.shop;

/** Reports that a card could not be charged. The order becomes a dead letter. */
final class CardDeclinedException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    CardDeclinedException(String card) {
        super("The card ending in " + card + " was declined");
    }
}
