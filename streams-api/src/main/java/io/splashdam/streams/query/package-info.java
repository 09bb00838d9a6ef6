/**
 * Contains the requests and results of interactive queries v2 (KIP-796), which {@code KafkaStreams.query} runs.
 *
 * <p>Queries and requests are immutable. A result belongs to the thread that has received it.
 */
@NullMarked
package io.splashdam.streams.query;

import org.jspecify.annotations.NullMarked;
