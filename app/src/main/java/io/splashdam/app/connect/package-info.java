/** Implements {@code connect}, which runs a worker of Kafka Connect, and {@code connectors}, which manages one. */
@NullMarked
package io.splashdam.app.connect;

import org.jspecify.annotations.NullMarked;
