/**
 * Measures an application. The {@code …Meter} classes count for {@code /metrics}, and are always on. The {@code
 * …Metrics} classes record under the names of Kafka Streams (KIP-444), once for each batch.
 *
 * <p>Values are recorded by the thread that runs the task. Any thread may read them.
 */
@NullMarked
package io.splashdam.streams.engine.metrics;

import org.jspecify.annotations.NullMarked;
