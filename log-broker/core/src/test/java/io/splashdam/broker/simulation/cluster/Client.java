package io.splashdam.broker.simulation.cluster;

/** Represents a client that sends requests until it is stopped. */
interface Client {
    /** Starts no further work, but completes what it has begun. */
    void stop();

    boolean isDone();
}
