/**
 * The operators that aggregate records by time windows and sessions. They build on {@code
 * io.splashdam.streams.engine.operator}, and are owned by the thread of their task.
 */
@NullMarked
package io.splashdam.streams.engine.operator.window;

import org.jspecify.annotations.NullMarked;
