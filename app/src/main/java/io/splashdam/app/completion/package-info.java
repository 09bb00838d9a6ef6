/**
 * The command {@code splashdam completion}, which prints a script that completes commands and options in bash or zsh.
 *
 * <pre>
 *   CommandTree (all commands) ─► CompletionCommand ─► script on standard output
 * </pre>
 */
@NullMarked
package io.splashdam.app.completion;

import org.jspecify.annotations.NullMarked;
