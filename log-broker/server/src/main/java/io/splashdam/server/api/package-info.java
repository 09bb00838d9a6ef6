/**
 * Passes each request to the class that implements its API. The subpackages have one file for each of Kafka's APIs. Such a
 * class receives a decoded request and returns the response. Each area lists its APIs in one class, such as {@code GroupApis}.
 *
 * <pre>
 *   net ─frame─► ApiRouter ─► Produce ─────────► ring        responses are sent through the connection,
 *                   │    ├──► Fetch ───────────► partition   from any thread, in any order
 *                   │    └──► Metadata, JoinGroup, … ─► image, controller, coordinators
 *                   └ wire decodes and encodes
 * </pre>
 *
 * <p>The classes run on the connection's event loop and never block: slow operations complete their response later.
 * They keep only waiting requests and the sessions of clients. All other state is in the core module.
 */
@NullMarked
package io.splashdam.server.api;

import org.jspecify.annotations.NullMarked;
