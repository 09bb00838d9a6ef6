/** Holds the internal types that the public classes of {@code state} and {@code kstream} refer to. */
@NullMarked
package io.splashdam.streams.state.internals;

import org.jspecify.annotations.NullMarked;
