/** The first screen, and what all screens share: the status in the header, and the search for names. Stateless. */
@NullMarked
package io.splashdam.console.overview;

import org.jspecify.annotations.NullMarked;
