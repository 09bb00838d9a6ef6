package io.splashdam.pipeline;

import java.util.Set;
import java.util.TreeSet;

/**
 * Holds the options of a recalculation, such as {@code new RecalculateOptions().allow("sink.alerts")}.
 * No argument may be null. Not thread-safe.
 */
public final class RecalculateOptions {
    final Set<String> allowed = new TreeSet<>();
    final Set<String> reread = new TreeSet<>();
    final Set<String> resent = new TreeSet<>();
    boolean includesAll;

    /** Creates options with which the changed parts are recalculated, and nothing is lost or repeated. */
    public RecalculateOptions() {}

    /** Allows what the {@linkplain Recalculation.Obstacle obstacles} with this name describe. Repeatable. */
    public RecalculateOptions allow(String name) {
        allowed.add(name);
        return this;
    }

    /**
     * Lets the source with this name read its origin again. That replaces the records which the origin still has, and the present
     * rows of a table then apply to all events. Records of archived files and of other writers stay. If a source cannot list
     * its origin, as a plugin cannot, its topics are emptied, which is an obstacle. Repeatable.
     */
    public RecalculateOptions reread(String source) {
        reread.add(source);
        return this;
    }

    /**
     * Lets a sink or a share group get the results of old input, which it otherwise {@linkplain PipelineSummary#unsent skips}. This
     * also sends what it has skipped in an earlier run. Repeatable.
     */
    public RecalculateOptions resend(String name) {
        resent.add(name);
        return this;
    }

    /** Also recalculates the applications in which no change has been noticed, or whose changes have been accepted. */
    public RecalculateOptions all() {
        includesAll = true;
        return this;
    }
}
