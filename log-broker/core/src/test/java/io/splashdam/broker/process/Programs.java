package io.splashdam.broker.process;

import org.junit.jupiter.api.Assumptions;

/** Handles the absence of a program that a test needs. */
public final class Programs {
    private Programs() {}

    /** Skips the test. Fails it if {@code REQUIRE_TEST_PROGRAMS} is set, as in the pipeline. Never returns. */
    public static <T> T missing(String what) {
        if (System.getenv("REQUIRE_TEST_PROGRAMS") != null) {
            throw new AssertionError("no " + what + " here; .ci/install must install it");
        }
        System.out.println("skipped: no " + what + " here");
        return Assumptions.abort("no " + what);
    }
}
