/**
 * Sends requests to the other brokers of a cluster, in Kafka's protocol. Each connection is owned by one event loop.
 * Fetched records stay in pooled direct buffers until they are in the log.
 */
@NullMarked
package io.splashdam.server.peer;

import org.jspecify.annotations.NullMarked;
