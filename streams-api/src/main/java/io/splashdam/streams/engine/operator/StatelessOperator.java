package io.splashdam.streams.engine.operator;

/**
 * An operator that keeps nothing between two records, and uses neither stores, punctuations nor the outputs of the
 * commit. A task that has only such operators may run on a worker thread, also during a commit.
 */
public interface StatelessOperator extends Operator {}
