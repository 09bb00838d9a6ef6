/**
 * Implements a broker's side of the protocol with the controller (KIP-631). Heartbeats and images have a thread each, so
 * that a broker that is busy with its logs keeps its session.
 */
@NullMarked
package io.splashdam.kraft.lifecycle;

import org.jspecify.annotations.NullMarked;
