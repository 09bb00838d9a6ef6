/**
 * Reads a JSON record as a row with a key and typed fields. Sinks of tables and the rollback share these rules, so that they
 * agree on the row that a record replaces. Connectors also use its classes for the bytes of plain JSON. The classes do no I/O.
 */
@NullMarked
package io.splashdam.pipeline.internal.row;

import org.jspecify.annotations.NullMarked;
