/** Runs an application's processor as an operator, and implements its context. Owned by the thread of the task. */
@NullMarked
package io.splashdam.streams.engine.processor;

import org.jspecify.annotations.NullMarked;
