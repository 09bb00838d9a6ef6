/**
 * An HTTP server for operators, with the pages {@code /health}, {@code /ready} and {@code /metrics}. It is opened
 * before the broker starts and closed after the broker has stopped.
 *
 * <pre>
 *   GET ─► Console ─► one request, one response, a timeout ─► Pages ─► BrokerStatus, Metrics
 *                     event loop                              worker threads, which may block
 * </pre>
 *
 * <p>It only reads, and does not depend on the Kafka protocol. Its state is the open connections, at most {@code
 * console.max.connections}.
 */
@NullMarked
package io.splashdam.server.console;

import org.jspecify.annotations.NullMarked;
