/** Implements the command line of {@code savepoint}, {@code rollback}, {@code rescale} and {@code reset}. Used by the command's thread. */
@NullMarked
package io.splashdam.app.reset;

import org.jspecify.annotations.NullMarked;
