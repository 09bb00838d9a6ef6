/**
 * Combines the watermarks of a task's inputs, and names the emit strategies. The package has no threads and no
 * I/O; a combined watermark is owned by the thread of its task.
 */
@NullMarked
package io.splashdam.streams.engine.time;

import org.jspecify.annotations.NullMarked;
