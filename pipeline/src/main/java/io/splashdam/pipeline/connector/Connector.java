package io.splashdam.pipeline.connector;

/** Describes an external system that a pipeline reads or writes. Immutable, so any thread may use it. */
public interface Connector {
    /**
     * Returns the type of the connector with its file, table or host, for people. It must not contain credentials. The default is
     * the name of the class, or for a lambda that of the class in which it is written.
     */
    default String system() {
        // The name of a lambda differs in each process.
        Class<?> type = getClass();
        return (type.isHidden() || type.isAnonymousClass() ? type.getNestHost() : type).getSimpleName();
    }

    /**
     * Returns the settings that determine the records, such as a path, a format and a key. If the text changes, the connector
     * counts as changed. It must not contain credentials, timeouts or sizes of batches.
     */
    default String fingerprint() {
        return system();
    }
}
