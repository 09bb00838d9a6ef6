package io.splashdam.pipeline.internal.benchmark;

import io.splashdam.shell.measure.Pace;

/**
 * Says when some records of the load are due. The records of all sources and phases are numbered together, from 0. Pure.
 *
 * @param end the index after the last record
 */
record Phase(long first, long end, Pace pace) {
    static final Phase NONE = new Phase(0, 0, new Pace(0, 0));

    /** Returns the index after the last record that is due. */
    long due(long nowNs) {
        double elapsedS = Math.max(0, nowNs - pace.startNs()) / 1e9;
        return pace.isUnbounded() ? end : Math.min(end, first + 1 + (long) (elapsedS * pace.ratePerSecond()));
    }

    long dueNs(long index) {
        return pace.dueNs(index - first, pace.startNs());
    }
}
