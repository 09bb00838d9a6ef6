/** Implements {@code dead-letters}, a client of the console's API. It runs on the thread of the command. */
@NullMarked
package io.splashdam.app.letters;

import org.jspecify.annotations.NullMarked;
