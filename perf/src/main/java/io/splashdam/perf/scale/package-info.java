/**
 * Measures how cost grows with partitions, connections, record size, state and the depth of a topology.
 *
 * <pre>
 *   Curve ─► BrokerCurve ─► a broker process, kafka.scale ───────────────────────┐
 *        └─► TopologyCurve ─► CurveProgram processes, with an embedded broker ───┴─► Point ─► CurveResult (JSON, SVG)
 * </pre>
 *
 * The command's thread owns everything.
 */
@NullMarked
package io.splashdam.perf.scale;

import org.jspecify.annotations.NullMarked;
