/** Runs a shop without an end, so that the console has something to show. The caller's thread produces and consumes. */
@NullMarked
package io.splashdam.samples.shop;

import org.jspecify.annotations.NullMarked;
