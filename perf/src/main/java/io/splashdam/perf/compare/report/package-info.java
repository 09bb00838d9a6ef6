/**
 * Presents a {@code Report} for people. All forms use the same wording, and depend on nothing but the report.
 *
 * <pre>
 *   Report ─► Wording, Notes ─► TextReport │ MarkdownReport │ HtmlReport ◄─ Plots
 * </pre>
 *
 * All classes are immutable.
 */
@NullMarked
package io.splashdam.perf.compare.report;

import org.jspecify.annotations.NullMarked;
