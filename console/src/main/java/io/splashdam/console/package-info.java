/**
 * The web console. A broker finds it on the class path.
 *
 * <pre>
 *   each node ─► report ─► snapshot ─► watch: history, findings, changes
 *                                        │
 *   browser ─► http: access, routes ─► one package for each screen
 * </pre>
 *
 * <p>Requests run on the threads of the HTTP server. One thread records the history while no browser is open.
 */
@NullMarked
package io.splashdam.console;

import org.jspecify.annotations.NullMarked;
