/**
 * Sends changes of the metadata to the active controller of a cluster, as Kafka's requests (KIP-590).
 *
 * <pre>
 *   Topics ─► ForwardingController ─► ControllerClient ─► controller ─► metadata log
 *                     ▲                                                      │
 *                     └───────────── PublishedImage ◄── this broker ◄────────┘
 * </pre>
 *
 * <p>The package has no threads of its own and never blocks. A single node does not load it.
 */
@NullMarked
package io.splashdam.server.forward;

import org.jspecify.annotations.NullMarked;
