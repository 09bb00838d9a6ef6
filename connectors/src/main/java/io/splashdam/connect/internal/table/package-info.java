/**
 * Serves the sources that read their origin again: it finds the new, changed and deleted rows of a table, and the records that a
 * source has written to its topic. The thread of the source owns the state.
 */
@NullMarked
package io.splashdam.connect.internal.table;

import org.jspecify.annotations.NullMarked;
