package io.splashdam.state.serde;

import io.splashdam.state.ByteSink;

/** An object was given to a serde of another type; the message names both and what to do. */
public final class SerdeMismatch extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private SerdeMismatch(Serde<?> serde, Object object, ClassCastException cause) {
        super(
                "a " + object.getClass().getName() + " cannot be written by " + name(serde)
                        + "; name the serde that fits with Produced, Grouped, Materialized, Joined or StreamJoined, or change"
                        + " default.key.serde or default.value.serde",
                cause);
    }

    /** An enum's own name hides that of its serde. */
    private static String name(Serde<?> serde) {
        return serde instanceof Enum<?> ? serde.getClass().getSimpleName() : serde.name();
    }

    /**
     * Writes an object of which only the user's topology says that it is of the serde's type.
     *
     * @throws SerdeMismatch when it is not
     */
    @SuppressWarnings("unchecked") // a wrong type is what is found out here
    public static void write(Serde<?> serde, Object object, ByteSink into) {
        try {
            ((Serde<Object>) serde).serialize(object, into);
        } catch (ClassCastException e) {
            throw new SerdeMismatch(serde, object, e);
        }
    }
}
