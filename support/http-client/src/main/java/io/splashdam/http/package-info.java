/** Sends the HTTP requests of the other modules. Depends only on the JDK, and is thread-safe. */
@NullMarked
package io.splashdam.http;

import org.jspecify.annotations.NullMarked;
