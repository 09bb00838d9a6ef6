/**
 * Implements the language that selects messages. A filter works on the bytes of a batch in linear time. Only a condition on
 * JSON allocates memory, for Jackson's parser. A filter reuses buffers, so it belongs to one thread.
 */
@NullMarked
package io.splashdam.console.filter;

import org.jspecify.annotations.NullMarked;
