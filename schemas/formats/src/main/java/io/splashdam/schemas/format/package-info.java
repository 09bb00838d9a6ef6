/** The three formats of schemas. Nothing here reads files or uses the network. */
@NullMarked
package io.splashdam.schemas.format;

import org.jspecify.annotations.NullMarked;
