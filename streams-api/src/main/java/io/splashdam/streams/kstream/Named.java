package io.splashdam.streams.kstream;

import io.splashdam.streams.errors.TopologyException;
import java.util.Objects;
import java.util.regex.Pattern;

/** Specifies the name of an operator, which replaces a generated one. Immutable. */
public class Named {
    private static final Pattern VALID = Pattern.compile("[a-zA-Z0-9._-]{1,249}");

    protected String name;

    /**
     * Creates a name.
     *
     * @throws TopologyException if it is not valid for a topic
     */
    protected Named(String name) {
        validate(Objects.requireNonNull(name, "name cannot be null"));
        this.name = name;
    }

    /** Creates a copy. */
    protected Named(Named other) {
        this(other.name);
    }

    /**
     * Creates a name of at most 249 letters, digits, periods, underscores and hyphens.
     *
     * @throws TopologyException if it contains anything else
     */
    public static Named as(String name) {
        return new Named(name);
    }

    /** Returns another name. */
    public Named withName(String name) {
        return new Named(name);
    }

    /** Returns the text of the name. */
    public String name() {
        return name;
    }

    /** Throws a {@link TopologyException} if the name is not valid for a topic. */
    protected static void validate(String name) {
        if (!VALID.matcher(name).matches() || name.equals(".") || name.equals("..")) {
            throw new TopologyException(
                    "the name '" + name + "' is not valid; expected at most 249 letters, digits, '.', '_' and '-'");
        }
    }
}
