/**
 * The HTTP server of brokers and applications. It contains the network code; the pages come from {@link
 * io.splashdam.broker.console.Pages}.
 *
 * <pre>
 *   HTTP ► Console ─► one request, one response, a timeout ─► Pages
 *                     event loop                              worker threads, which may block
 * </pre>
 *
 * <p>It does not depend on the Kafka protocol. Its state is the open connections, at most {@code
 * console.max.connections}, which {@link io.splashdam.broker.access.HttpClients} divides among the clients.
 */
@NullMarked
package io.splashdam.server.console;

import org.jspecify.annotations.NullMarked;
