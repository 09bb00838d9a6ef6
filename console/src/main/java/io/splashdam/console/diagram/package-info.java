/** Places the boxes of a diagram from left to right. Pure. */
@NullMarked
package io.splashdam.console.diagram;

import org.jspecify.annotations.NullMarked;
