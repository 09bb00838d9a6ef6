/**
 * The compared workloads that measure a streams library: Splashdam's on Splashdam's brokers, and Kafka Streams on the
 * other side. Both applications are separate processes and use Kafka's protocol.
 *
 * <p>The command's thread owns everything.
 */
@NullMarked
package io.splashdam.perf.compare.streams;

import org.jspecify.annotations.NullMarked;
