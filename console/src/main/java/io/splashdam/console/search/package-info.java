/**
 * Searches a topic from its newest records to its oldest, in slices. A cursor holds all state between two slices, so any
 * node can continue a search. Logs can only be read forwards, so each partition is read in windows:
 *
 * <pre>
 * from                     to
 *  │ not searched │ window →│ searched │
 * </pre>
 */
@NullMarked
package io.splashdam.console.search;

import org.jspecify.annotations.NullMarked;
