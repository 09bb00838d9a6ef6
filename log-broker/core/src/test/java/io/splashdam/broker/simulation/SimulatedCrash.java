package io.splashdam.broker.simulation;

/**
 * Simulates a power loss or a process crash during an operation. It is an Error, so that ordinary handlers do not catch
 * it.
 */
public final class SimulatedCrash extends Error {
    private static final long serialVersionUID = 1L;

    SimulatedCrash() {
        super("the simulated machine has crashed", null, false, false);
    }
}
