/**
 * Shared code of all commands: the terminal, exit codes, error messages, tables, JSON, and the connection to a broker.
 *
 * <pre>
 *   command ─► ConnectOptions ─► Admin, producer or consumer
 *           ─► OutputOptions ─► Table │ Json ─► Terminal.out
 *           ─► CommandFailure ─► one line on Terminal.err, ExitCode
 * </pre>
 *
 * <p>The only state is that of the streams in {@link io.splashdam.shell.Terminal}, which are written by the
 * command's thread.
 */
@NullMarked
package io.splashdam.shell;

import org.jspecify.annotations.NullMarked;
