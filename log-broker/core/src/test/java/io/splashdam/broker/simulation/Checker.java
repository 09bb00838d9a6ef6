package io.splashdam.broker.simulation;

/** Checks an invariant of the logs after a restart. */
interface Checker {
    /** @throws AssertionError naming what broke the rule */
    void check(History history, Found found);
}
