package io.splashdam.schemas.format;

/** Limits the work of one call. A small schema can describe exponentially many alternatives or default values. */
final class Steps {
    private static final long FOR_ANY_INPUT = 1_000_000;
    private static final long PER_INPUT_UNIT = 100;

    private long left;

    /** Creates the limit for an input with the given number of bytes, characters or values. */
    Steps(long inputSize) {
        left = FOR_ANY_INPUT + PER_INPUT_UNIT * inputSize;
    }

    void spend(long count) {
        left -= count;
        if (left < 0) {
            throw new Exhausted();
        }
    }

    /** Ends the whole call, and not only the alternative that is being tried. */
    static final class Exhausted extends RuntimeException {
        private static final long serialVersionUID = 1;
    }
}
