/**
 * Implements Kafka's APIs, one file for each. A class receives a decoded request and returns the response. {@link
 * io.splashdam.server.api.ApiRouter} lists all APIs, and passes each class the components that it uses.
 *
 * <pre>
 *   net ─frame─► ApiRouter ─► Produce ─────────► ring        responses are sent through the connection,
 *                   │    ├──► Fetch ───────────► partition   from any thread, in any order
 *                   │    └──► Metadata, JoinGroup, … ─► image, controller, coordinators
 *                   └ wire decodes and encodes
 * </pre>
 *
 * <p>The classes run on the connection's event loop and never block: slow operations complete their response later.
 * State: each waiting request has an object of its own ({@link ProduceInFlight}, {@link DelayedFetch}), and {@link
 * FetchSessions} holds the fetch sessions. All other state is in the core module.
 */
@NullMarked
package io.splashdam.server.api;

import org.jspecify.annotations.NullMarked;
