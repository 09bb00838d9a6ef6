/**
 * Creates connectors from the keys of a pipeline. Only this package depends on all connectors. It has no state.
 */
@NullMarked
package io.splashdam.connect.internal.types;

import org.jspecify.annotations.NullMarked;
