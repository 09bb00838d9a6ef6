package io.splashdam.streams.engine.plan.order;

/** Says when the records of an exchange in memory reach the task of their key, unless they wait for those of a lower depth. */
public enum Delivery {
    /** The reader processes each record before its writer continues. */
    AT_ONCE,

    /** Records are collected, and delivered between two input records. */
    IN_BATCHES,

    /** Both ways give the same results. */
    ANY
}
