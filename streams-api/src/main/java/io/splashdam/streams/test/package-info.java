/**
 * The records that tests exchange with a {@link io.splashdam.streams.TopologyTestDriver}, and the superclass of the
 * mock contexts. Used by the test's thread.
 */
@NullMarked
package io.splashdam.streams.test;

import org.jspecify.annotations.NullMarked;
