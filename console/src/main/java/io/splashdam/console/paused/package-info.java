/** Shows the paused parts of the pipelines in this process, and lets users continue them. It has no state. */
@NullMarked
package io.splashdam.console.paused;

import org.jspecify.annotations.NullMarked;
