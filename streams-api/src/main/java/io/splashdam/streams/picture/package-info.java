/**
 * Draws diagrams of topologies as SVG or Mermaid.
 *
 * <pre>
 *   Topology ─► Diagram (boxes and lines) ─┬─► Mermaid
 *                                          └─► LayeredLayout (layers, order, positions) ─► Svg
 * </pre>
 *
 * <p>The package contains no threads and no I/O.
 */
@NullMarked
package io.splashdam.streams.picture;

import org.jspecify.annotations.NullMarked;
