/**
 * Notices when an essential thread dies or makes no progress.
 *
 * <pre>
 *   thread ─advance, idle─► Progress ◄─samples─ Supervisor ─► Stall decides ─► log, /health, roles, shutdown
 * </pre>
 *
 * <p>Each thread writes its own {@code Progress}. The supervisor's thread owns everything else.
 */
@NullMarked
package io.splashdam.broker.supervision;

import org.jspecify.annotations.NullMarked;
