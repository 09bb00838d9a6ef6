/** Lets the other packages wait for a condition or run tasks on a thread. */
@NullMarked
package io.splashdam.kraft.concurrent;

import org.jspecify.annotations.NullMarked;
