/** Finds the new, changed and deleted rows of a table that a source reads again. The thread of the source owns the state. */
@NullMarked
package io.splashdam.connect.table;

import org.jspecify.annotations.NullMarked;
