/**
 * The DSL: streams, tables, windows, and the objects that configure their operators.
 *
 * <p>The thread that builds a topology uses these types. The functions that it passes are called later by the stream
 * threads. {@code io.splashdam.streams.engine.dsl} implements the interfaces.
 */
@NullMarked
package io.splashdam.streams.kstream;

import org.jspecify.annotations.NullMarked;
