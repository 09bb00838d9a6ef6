/**
 * Draws charts as self-contained SVG, for a file or for an {@code HtmlPage}.
 *
 * <pre>
 *   Series, Axis ─► LineChart ┐
 *   Row, Bar ─────► BarChart ─┴─► Picture.toSvg()
 * </pre>
 *
 * The package does not use a chart library, because those measure text with AWT, which fails on a headless JRE without
 * fonts. The widths of texts are estimated instead. Charts and pictures are immutable, and depend only on the JDK.
 */
@NullMarked
package io.splashdam.shell.plot;

import org.jspecify.annotations.NullMarked;
