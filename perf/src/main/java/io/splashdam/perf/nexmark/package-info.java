/**
 * The Nexmark benchmark: a generator of the events of an auction site, the queries 0 to 8 and 11 as topologies, and a
 * reference computation of their results. The topologies use only the API that Kafka Streams has too.
 *
 * <p>Everything belongs to the thread that uses it.
 */
@NullMarked
package io.splashdam.perf.nexmark;

import org.jspecify.annotations.NullMarked;
