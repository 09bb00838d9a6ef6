/** Encodes the requests that this broker sends to brokers and controllers. It has no state, and only uses Kafka's codec. */
@NullMarked
package io.splashdam.server.outgoing;

import org.jspecify.annotations.NullMarked;
