/**
 * Replays the input of a live pipeline with other code, the <i>candidate</i>, and compares the results (docs/internals/design/preview.md).
 * The live log is only read. Used by the caller's thread.
 *
 * <pre>
 *   Previewer ─┬─► PreviewPlan, PreviewObstacles   which topics are copied and compared
 *              ├─► CutReader ─► Cut                how far the live version has come
 *              ├─► Candidate                       copies the input to a PreviewDirectory, and replays it there
 *              └─► RowComparison, EventComparison ─► Differences
 * </pre>
 */
@NullMarked
package io.splashdam.pipeline.internal.preview;

import org.jspecify.annotations.NullMarked;
