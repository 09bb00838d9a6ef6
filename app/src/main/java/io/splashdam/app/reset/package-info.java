/** Implements the command line of {@code reset}. Used by the command's thread. */
@NullMarked
package io.splashdam.app.reset;

import org.jspecify.annotations.NullMarked;
