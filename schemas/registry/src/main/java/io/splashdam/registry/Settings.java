package io.splashdam.registry;

import org.jspecify.annotations.Nullable;

/** Holds the settings of a subject, or of the registry. Null stands for the value of the next level. */
record Settings(
        @Nullable Compatibility compatibility,
        @Nullable Boolean normalize,
        @Nullable Mode mode) {
    /** The subject under which the settings of the whole registry are stored. */
    static final String GLOBAL = "";

    static final Settings NONE = new Settings(null, null, null);
    static final Settings DEFAULTS = new Settings(Compatibility.BACKWARD, false, Mode.READWRITE);

    /** Says which versions a new schema is compared with, and which of them must read the data of the other. */
    enum Compatibility {
        NONE,
        BACKWARD,
        BACKWARD_TRANSITIVE,
        FORWARD,
        FORWARD_TRANSITIVE,
        FULL,
        FULL_TRANSITIVE;

        boolean newReadsOld() {
            return name().startsWith("BACKWARD") || name().startsWith("FULL");
        }

        boolean oldReadsNew() {
            return name().startsWith("FORWARD") || name().startsWith("FULL");
        }

        boolean isTransitive() {
            return name().endsWith("TRANSITIVE");
        }
    }

    enum Mode {
        /** The registry chooses ids and versions, and checks the compatibility. */
        READWRITE,
        /** Only the mode can be changed. */
        READONLY,
        /** Each registration has its id, and the compatibility is not checked. */
        IMPORT
    }

    /** Returns these settings, completed by others. */
    Settings or(Settings others) {
        return new Settings(
                compatibility == null ? others.compatibility : compatibility,
                normalize == null ? others.normalize : normalize,
                mode == null ? others.mode : mode);
    }

    Settings withMode(@Nullable Mode other) {
        return new Settings(compatibility, normalize, other);
    }
}
