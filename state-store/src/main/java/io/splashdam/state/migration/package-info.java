/** Recognizes the local stores of earlier releases (docs/internals/formats.md#migrations). It keeps no state. */
@NullMarked
package io.splashdam.state.migration;

import org.jspecify.annotations.NullMarked;
