/**
 * Implements the language that selects messages. A filter works on the bytes of a batch in linear time, and allocates no
 * memory for a record, because garbage collections would delay the broker's clients. It reuses buffers, so it belongs
 * to one thread.
 */
@NullMarked
package io.splashdam.console.filter;

import org.jspecify.annotations.NullMarked;
