/**
 * Compares random pipelines with SQL over the same rows. The SQL knows nothing of the order in which records are
 * processed.
 *
 * <pre>
 *   seed ─► Scenario ─┬─ Inputs as CSV files, in any order ─► the operators of each Step ─► topic "results"
 *                     └─ Inputs as tables of SQLite ────────► the query of each Step ─────► expected lines
 * </pre>
 */
package io.splashdam.connect.oracle;
