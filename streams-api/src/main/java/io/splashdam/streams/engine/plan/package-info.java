/**
 * Decides how an application runs. Begin with {@code Planner}, which lists the passes.
 *
 * <p>Plans are immutable, and may be used by any thread. A {@code Draft} and its passes belong to the planning thread.
 */
@NullMarked
package io.splashdam.streams.engine.plan;

import org.jspecify.annotations.NullMarked;
