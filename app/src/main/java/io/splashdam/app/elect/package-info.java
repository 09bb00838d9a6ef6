/**
 * The command {@code splashdam elect-leaders}. It runs on the command's thread.
 *
 * <pre>
 *   ElectLeadersCommand (options) ─► Election ─► ElectionReport ─► tables or JSON
 * </pre>
 */
@NullMarked
package io.splashdam.app.elect;

import org.jspecify.annotations.NullMarked;
