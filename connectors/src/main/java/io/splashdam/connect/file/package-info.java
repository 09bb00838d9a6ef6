/**
 * Contains the connectors for files. {@link io.splashdam.connect.file.DataFiles} reads data files,
 * {@link io.splashdam.connect.file.LogFiles} follows a log file, and {@link io.splashdam.connect.file.FileSink} writes files.
 * All classes are immutable.
 */
@NullMarked
package io.splashdam.connect.file;

import org.jspecify.annotations.NullMarked;
