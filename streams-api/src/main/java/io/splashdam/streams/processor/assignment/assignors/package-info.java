/**
 * Contains the task assignors that an application can choose with {@code task.assignor.class}.
 */
@NullMarked
package io.splashdam.streams.processor.assignment.assignors;

import org.jspecify.annotations.NullMarked;
