/**
 * Runs the graphs of 40 public programs for Kafka Streams. They were chosen before any of them had run, and none is
 * removed or changed because it fails.
 *
 * <p>Each program keeps the sources, stateful operators, key changes and sinks of its original, and has default serdes
 * only if the original relies on them. Functions, processors, data and window sizes are our own. Logging is left out,
 * removed methods are replaced by their successors, and results that the original only prints go to a topic.
 */
package io.splashdam.streams.corpus;
