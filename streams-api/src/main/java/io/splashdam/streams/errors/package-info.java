/**
 * The exceptions of the API, and the handlers for records that cannot be read, processed or written. A handler stops
 * the application or skips the record; its dead letters are written in the same transaction as all other outputs
 * (KIP-1034).
 *
 * <p>Several stream threads may call a handler at the same time.
 */
@NullMarked
package io.splashdam.streams.errors;

import org.jspecify.annotations.NullMarked;
