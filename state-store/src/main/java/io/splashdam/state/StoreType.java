package io.splashdam.state;

/**
 * Specifies where the entries of a store are kept. The code that opens the stores of a task may define further types.
 */
public interface StoreType {
    /** The types that need no further information. */
    enum BuiltIn implements StoreType {
        /** On disk or on the heap, as the settings of the application specify. */
        DEFAULT,
        /** On disk. */
        PERSISTENT,
        /** On the heap. */
        IN_MEMORY
    }

    /**
     * Specifies a store that describes another one. It is on disk only if that store is in the same database, so that
     * both are always equally old.
     *
     * @param store the name of the other store
     */
    record Companion(String store) implements StoreType {}
}
