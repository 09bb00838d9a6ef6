/**
 * The clients of {@code perf scale}.
 *
 * <pre>
 *   RequestShape ─► ProduceRequests ─► RawProducer ─► broker ─► ScaledTopic (Kafka's consumer)
 * </pre>
 *
 * The measuring thread sends. The producer has a thread that reads the responses, and the consumer may run on another one.
 */
@NullMarked
package io.splashdam.perf.kafka.scale;

import org.jspecify.annotations.NullMarked;
