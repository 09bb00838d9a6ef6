/**
 * Record batches in Kafka's message format v2: reading, building, validating and compressing them.
 *
 * <pre>
 *  0        8      12     16    17    21          23               27             35            43          51         57        61
 *  base     batch  leader magic crc   attributes  last offset      base           max           producer    epoch,     record    records …
 *  offset   length epoch  (2)   32C   (2)         delta (4)        timestamp (8)  timestamp (8) id (8)      sequence   count
 * </pre>
 *
 * <p>The checksum covers all bytes from the attributes on. The base offset and the leader epoch lie before them, so the
 * log can write both without computing the checksum again.
 *
 * <p>{@code BatchView} reads the header of a batch, {@code RecordCursor} its records. {@code BatchBuilder} creates
 * batches, and {@code BatchCheck} validates those of clients. Each object is owned by the thread that uses it. The
 * package accesses no files, clocks or threads. It depends on {@code cluster} for error codes only.
 */
@NullMarked
package io.splashdam.broker.record;

import org.jspecify.annotations.NullMarked;
