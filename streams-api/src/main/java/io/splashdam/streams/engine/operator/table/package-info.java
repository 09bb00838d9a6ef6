/**
 * The operators that maintain, transform and look up tables. They build on {@code io.splashdam.streams.engine.operator}, and
 * are owned by the thread of their task.
 */
@NullMarked
package io.splashdam.streams.engine.operator.table;

import org.jspecify.annotations.NullMarked;
