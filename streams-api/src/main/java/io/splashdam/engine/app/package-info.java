/**
 * Starts, monitors, queries and stops an application, which runs a topology on a log.
 *
 * <pre>
 *   new StreamsApp(topology, config, Embedded.on(splashdam))   CREATED ─► REBALANCING ─► RUNNING ─► PENDING_SHUTDOWN ─► NOT_RUNNING
 *                                                                              └────────────┴─► ERROR
 * </pre>
 *
 * <p>The lifecycle state is guarded by the application's lock. All other state is owned by the stream threads.
 */
@NullMarked
package io.splashdam.engine.app;

import org.jspecify.annotations.NullMarked;
