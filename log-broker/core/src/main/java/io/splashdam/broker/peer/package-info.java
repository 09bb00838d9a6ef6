/**
 * The interfaces through which a broker reaches the other nodes of its cluster. {@code splashdam-server} implements {@code
 * Peers} for the brokers, and {@code splashdam-kraft} implements {@code ControlPlane} for the controllers. The package has no
 * state.
 */
@NullMarked
package io.splashdam.broker.peer;

import org.jspecify.annotations.NullMarked;
