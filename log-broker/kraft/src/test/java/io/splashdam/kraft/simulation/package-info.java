/** Runs Kafka's Raft client and controller within the simulation of {@link io.splashdam.broker.simulation.cluster}, on its thread. */
@NullMarked
package io.splashdam.kraft.simulation;

import org.jspecify.annotations.NullMarked;
