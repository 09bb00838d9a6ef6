/**
 * Implements the SASL mechanisms SCRAM, PLAIN and OAUTHBEARER as exchanges of bytes, without knowing connections.
 *
 * <p>An exchange belongs to the event loop of its connection. Passwords and tokens are verified by a bounded pool of threads.
 * No security provider and no login module is registered or loaded, so an application's own Kafka clients are not affected.
 */
@NullMarked
package io.splashdam.server.sasl;

import org.jspecify.annotations.NullMarked;
