package io.splashdam.pipeline;

/** Describes the state of a connector. */
public enum ConnectorState {
    /** The connector has not been opened yet. */
    STARTING,

    /** The connector reads and writes records. */
    RUNNING,
    /** Another instance runs the connector. This one takes over if that one ends or fails. */
    STANDBY,

    /** The source or sink is closed until the connector is resumed. In a started {@link Pipeline}, a failure also leads to this state. */
    PAUSED,

    /** A temporary failure has occurred. The connector is opened again after a delay. */
    RETRYING,

    /** A failure has stopped the connector. */
    FAILED,

    /** The source has ended, and all its records are committed. */
    EXHAUSTED,

    /** The runner was closed. */
    STOPPED
}
