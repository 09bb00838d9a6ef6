/** Reads a schema registry. The classes of {@code splashdam-schemas} are optional, and are loaded at their first use. */
@NullMarked
package io.splashdam.console.schemas;

import org.jspecify.annotations.NullMarked;
