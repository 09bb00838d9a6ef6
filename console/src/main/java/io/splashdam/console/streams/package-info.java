/** The screen of streams applications: the live topology, the explanation of a bottleneck, tasks and stores. */
@NullMarked
package io.splashdam.console.streams;

import org.jspecify.annotations.NullMarked;
