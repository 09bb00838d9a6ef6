/**
 * Kills a chain of three topologies repeatedly, and checks that the output equals that of a run without failures.
 *
 * <pre>
 *   feeder ─► in ─► [sift: stateless] ─► sifted ─► [fold: a store] ─► folded ─► [fold again] ─► out
 *   a JVM with everything (embedded), or with the applications only (our broker or Kafka beside it) ◄─ kill -9
 * </pre>
 *
 * {@link io.splashdam.streams.chain.Expected} computes the expected output from the topic {@code in}.
 */
package io.splashdam.streams.chain;
