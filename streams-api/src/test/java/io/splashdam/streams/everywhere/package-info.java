/**
 * Runs the same topologies with the same input on an embedded broker, on Splashdam over TCP and on Apache Kafka.
 *
 * <pre>
 *   Topologies × (embedded, tcp, kafka) × (local, topic) × (cache, no cache) ─► equal: per key the same sequence, or with a cache the same end
 * </pre>
 */
package io.splashdam.streams.everywhere;
