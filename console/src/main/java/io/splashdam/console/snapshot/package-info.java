/**
 * Merges the reports of the nodes into an immutable view of the cluster, with rates and lags. Pure. Rates are per second,
 * and a fraction that is not known is NaN.
 */
@NullMarked
package io.splashdam.console.snapshot;

import org.jspecify.annotations.NullMarked;
