package io.splashdam.broker.config.setting;

import org.jspecify.annotations.Nullable;

/**
 * Describes a change of one setting, as requested by IncrementalAlterConfigs (API key 44).
 *
 * @param value the new value, or the elements to add or remove; null only with {@link Op#DELETE}
 */
public record ConfigChange(Op op, String name, @Nullable String value) {

    /** Specifies the kind of change. The order of the constants corresponds to their ids in the protocol. */
    public enum Op {
        /** Sets the value. */
        SET,
        /** Removes the value, so that the default applies again. */
        DELETE,
        /** Adds elements to a list, unless it already contains them. */
        APPEND,
        /** Removes elements from a list. */
        SUBTRACT;

        private static final Op[] BY_ID = values();

        /** Returns the id in the protocol. */
        public byte id() {
            return (byte) ordinal();
        }

        /** Returns the operation with this id, or null if there is none. */
        public static @Nullable Op of(byte id) {
            return id < 0 || id >= BY_ID.length ? null : BY_ID[id];
        }
    }
}
