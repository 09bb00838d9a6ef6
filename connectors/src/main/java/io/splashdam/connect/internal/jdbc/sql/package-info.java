/**
 * Gives {@code jdbc.source} and {@code jdbc.sink} access to a database: its connections, its dialect, and the definitions of its tables.
 * A connection belongs to the thread of its task and is not reused after a failure.
 */
@NullMarked
package io.splashdam.connect.internal.jdbc.sql;

import org.jspecify.annotations.NullMarked;
