/**
 * The HTTP server of brokers and applications. It contains the network code; the pages come from an {@link
 * io.splashdam.broker.console.HttpHandler}.
 *
 * <pre>
 *   HTTP ► Console ─► one request at a time, and a timeout ─► HttpHandler
 *                     event loop                              worker threads, which may block
 * </pre>
 *
 * <p>It does not depend on the Kafka protocol. Its state is the open connections, at most {@code
 * console.max.connections}, which {@link io.splashdam.broker.access.HttpClients} divides among the clients.
 */
@NullMarked
package io.splashdam.server.console;

import org.jspecify.annotations.NullMarked;
