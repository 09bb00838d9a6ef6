/**
 * Stores what the results of each source, application and sink come from (docs/internals/design/recalculation.md). A
 * start, a recalculation, a reset and a rollback write these entries. The id of the log, which the targets of sinks
 * record, is stored here too (docs/internals/design/connectors.md). The classes keep no state.
 */
@NullMarked
package io.splashdam.pipeline.internal.provenance;

import org.jspecify.annotations.NullMarked;
