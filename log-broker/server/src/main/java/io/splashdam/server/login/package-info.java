/**
 * Authenticates the connections of listeners with TLS or SASL, and this node's connections to other nodes
 * (docs/internals/design/security.md).
 *
 * <pre>
 *  net: TLS handshake ─► LoginGate ─► SaslSession ─► sasl: Exchange
 *                            └─ ApiVersions, and all requests after the login ─► the APIs of the broker or controller
 * </pre>
 *
 * <p>A session belongs to the event loop of its connection. A single node without security loads none of these classes.
 */
@NullMarked
package io.splashdam.server.login;

import org.jspecify.annotations.NullMarked;
