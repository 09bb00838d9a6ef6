/**
 * Records the metrics of an application, its threads and its tasks under the names of Kafka Streams (KIP-444).
 *
 * <p>Values are recorded once for each batch, by the thread that processes it. Any thread may read them.
 */
@NullMarked
package io.splashdam.streams.engine.metrics;

import org.jspecify.annotations.NullMarked;
