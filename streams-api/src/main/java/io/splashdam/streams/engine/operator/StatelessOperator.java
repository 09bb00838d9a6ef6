package io.splashdam.streams.engine.operator;

/**
 * An operator that keeps nothing between two records, and uses neither stores, punctuations nor the outputs of the
 * commit.
 */
public interface StatelessOperator extends Operator {}
