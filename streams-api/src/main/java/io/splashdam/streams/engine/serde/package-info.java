/**
 * Connects Kafka's serdes to the engine, which works on slices of arrays.
 *
 * <p>Standard serdes are recognized by their classes and replaced by codecs that are thread-safe. All other serdes
 * are called with the topic, and at sources and sinks also with the headers. Their codecs belong to the thread of a
 * task.
 */
@NullMarked
package io.splashdam.streams.engine.serde;

import org.jspecify.annotations.NullMarked;
