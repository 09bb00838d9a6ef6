/**
 * Checks that a pipeline gives the results of one thread, however it is deployed. Everything runs on the test's thread,
 * and a seed determines the whole run.
 *
 * <pre>
 *   RandomPipeline ─┬─► Reference: one record at a time, in the order of positions ──────────┬─► Results must be equal
 *   RandomInput ────┴─► Simulation: a Deployment of each application on the SimulatedLog ────┘
 * </pre>
 *
 * <p>The real engines are created by {@link io.splashdam.streams.engine.runtime.SimulatedThread}.
 */
package io.splashdam.streams.engine.simulation;
