/** Downloads plugins for {@code splashdam connectors --install}, on the caller's thread and those of Maven's resolver. */
@NullMarked
package io.splashdam.installer;

import org.jspecify.annotations.NullMarked;
