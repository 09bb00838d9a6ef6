/**
 * Makes the state stores of an application available over HTTP.
 *
 * <pre>
 *   GET /stores/counts/river ─► StateServer ─► RequestRouter (finds the store) ─► Rows (reads rows) ─► ResponseJson
 * </pre>
 *
 * <p>The server owns its threads. Each store is read by the thread that owns it, one page at a time.
 */
@NullMarked
package io.splashdam.streams.http;

import org.jspecify.annotations.NullMarked;
