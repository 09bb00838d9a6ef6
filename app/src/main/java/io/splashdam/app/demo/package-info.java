/** The commands {@code demo} and {@code sample}, which run complete programs on a broker in this process. */
@NullMarked
package io.splashdam.app.demo;

import org.jspecify.annotations.NullMarked;
