/**
 * The command {@code splashdam dump-log}, which prints and checks the files of partitions without a broker.
 *
 * <pre>
 *   files, directories ─► FileKind (by name) ─► SegmentFile │ IndexFiles │ SnapshotFile │ TextFiles ─► lines or JSON
 *                                                  └► Decoder (offsets and groups, transactions)   └► problems, exit code 1
 * </pre>
 *
 * <p>Splashdam uses the file formats of Kafka. The command changes nothing and runs on one thread.
 */
@NullMarked
package io.splashdam.app.dump;

import org.jspecify.annotations.NullMarked;
