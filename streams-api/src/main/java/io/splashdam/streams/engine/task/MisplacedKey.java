package io.splashdam.streams.engine.task;

import io.splashdam.streams.engine.operator.Origin;

/** Thrown instead of processing a record whose key belongs to another task. The thread continues from its last commit with a new plan. */
public final class MisplacedKey extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final String source;

    MisplacedKey(String source, Origin origin) {
        super("a producer partitions its keys differently than this application (first seen at offset "
                + origin.offset() + " of " + origin.partition() + ")");
        this.source = source;
    }

    /** Returns the name of the node that has read the record. */
    public String source() {
        return source;
    }
}
