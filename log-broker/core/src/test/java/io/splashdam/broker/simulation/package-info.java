/**
 * Runs the real ring, log, journal, checkpoint and recovery on a simulated disk, in one thread and from one seed.
 *
 * <pre>
 *  Simulation: 500 steps, each drawn from the seed ─► InlineRing ─► LogDirectory ─► SimulatedDisk
 *      │                                                                             crash: any subset of unforced sectors,
 *      └─► History (what was sent, acknowledged, shown) ─► checkers after each start  sizes, names and renames is kept
 * </pre>
 */
@NullMarked
package io.splashdam.broker.simulation;

import org.jspecify.annotations.NullMarked;
