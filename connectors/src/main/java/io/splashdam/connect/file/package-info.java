/**
 * Reads data files and log files, and writes files of records.
 *
 * <pre>
 *   DataFiles ─► EventFileSource ── FileComparison: which files were edited ── Export: which records are new ──┐
 *            └─► TableFileSource ── TableReading: which rows have changed ─────────────────────────────────────┴─► DataFileReader
 *   LogFiles ─► TailSource ── LogScan: which files are next ── LogIdentity: which file is which ─► RecordReader
 *   FileSink ─► FileSinkWriter ── FileSinkLock: the open files, for a disk or a bucket; FileRewind: set the latest files aside
 *   FileSink ─► FileReplacement: write all files to a hidden folder ─► FileSwap: exchange them for the old ones
 * </pre>
 *
 * Everything that is open belongs to the thread of its task. {@code WriteEvents} has a thread that only wakes the task up.
 */
@NullMarked
package io.splashdam.connect.file;

import org.jspecify.annotations.NullMarked;
