/**
 * Compares the CPU time of single operators and connectors with that of a plain baseline, in this process
 * (docs/internals/design/benchmarks.md).
 *
 * <pre>
 *   OperatorFeatures, ConnectorFeatures ─► Feature ─► a small and a large Trial ─► FeatureComparison ─► Report
 *                                                     (feature, baseline, in turns)   (equal results)
 * </pre>
 *
 * <p>The command's thread owns everything.
 */
@NullMarked
package io.splashdam.perf.compare.features;

import org.jspecify.annotations.NullMarked;
