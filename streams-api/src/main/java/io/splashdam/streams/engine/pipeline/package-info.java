/**
 * Answers the questions that the module {@code pipeline} has about the engine, in plain values.
 *
 * <p>Each class names the thread that owns it.
 */
@NullMarked
package io.splashdam.streams.engine.pipeline;

import org.jspecify.annotations.NullMarked;
