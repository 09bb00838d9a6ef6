package io.splashdam.broker.console;

/** Represents a connector on a {@link Site}. Thread-safe. */
public interface ConnectorComponent extends Component {
    /** Returns the current report. May block briefly, but does not wait for the connector. */
    ConnectorReport report();
}
