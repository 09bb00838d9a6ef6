/**
 * The operators that join streams and tables by key. They build on {@code io.splashdam.streams.engine.operator}, and are
 * owned by the thread of their task.
 */
@NullMarked
package io.splashdam.streams.engine.operator.join;

import org.jspecify.annotations.NullMarked;
