/**
 * The command {@code splashdam groups}, which shows the members and offsets of consumer groups, and resets offsets.
 *
 * <pre>
 *   GroupsCommand (options) ─► GroupsAdmin (admin client) ─► GroupRows ─► GroupTables: table or JSON
 *                           └► ResetTarget, ResetFile (pure: calculate the new offsets)
 * </pre>
 *
 * <p>The {@code Admin} client belongs to the command that opened it.
 */
@NullMarked
package io.splashdam.app.groups;

import org.jspecify.annotations.NullMarked;
