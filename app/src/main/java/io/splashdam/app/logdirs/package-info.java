/**
 * The command {@code splashdam log-dirs}, which shows the log directories of brokers and the size of each partition.
 *
 * <pre>
 *   LogDirsCommand (options) ─► Admin ─► Directory, Replica ─► table or JSON
 * </pre>
 */
@NullMarked
package io.splashdam.app.logdirs;

import org.jspecify.annotations.NullMarked;
