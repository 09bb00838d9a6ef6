/**
 * The command {@code splashdam broker}, which runs a broker until the process ends.
 *
 * <pre>
 *   flags, file, environment ─► BrokerConfig ─► Broker ─► listener ─► "ready kafka=…"
 *   SIGTERM, SIGINT ─► StopSignal ─► Broker.close ─► exit code 0
 * </pre>
 *
 * <p>The command's thread owns the broker: it starts the broker, waits for the signal, and closes the broker.
 */
@NullMarked
package io.splashdam.app.server;

import org.jspecify.annotations.NullMarked;
