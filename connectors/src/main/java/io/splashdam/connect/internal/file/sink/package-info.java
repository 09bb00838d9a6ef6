/**
 * Implements {@code FileSink}. Depends on {@code format} for the columns of CSV and Parquet.
 *
 * <pre>
 *   FileSinkOptions ─► FileSinkWriter ── FileSinkLock: the open files, for a disk or a bucket; FileRewind: set the latest files aside
 *                  └─► FileReplacement: write all files to a hidden folder ─► FileSwap: exchange them for the old ones
 * </pre>
 *
 * An open sink belongs to the thread of its task.
 */
@NullMarked
package io.splashdam.connect.internal.file.sink;

import org.jspecify.annotations.NullMarked;
