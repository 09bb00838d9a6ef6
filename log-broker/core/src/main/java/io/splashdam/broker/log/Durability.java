package io.splashdam.broker.log;

/** Specifies when a batch counts as durable. Before that it is neither acknowledged nor visible to consumers. */
public enum Durability {
    /** The batch has been forced to the disk, so it survives a power failure. This is the default. */
    FSYNC,
    /**
     * The batch has been passed to the operating system, so it survives a crash of the process but not of the machine.
     * This is how Kafka works by default.
     */
    OS
}
