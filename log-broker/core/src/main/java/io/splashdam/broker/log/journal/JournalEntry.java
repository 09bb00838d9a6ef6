package io.splashdam.broker.log.journal;

import io.splashdam.broker.log.WrittenBatches;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * Represents an entry of the journal, as read by recovery.
 *
 * <pre>
 *  0      4       8    12    16        20          28          36        44      52
 *  magic  length  crc  file  position  journal id  generation  sequence  forced  parts  part … part  inline bytes
 *                      └──────────────────── covered by the checksum ────────────────────┘
 * </pre>
 *
 * <p>Each part contains a digest of its batches, so the checksum covers them too, whether they are inline or only in
 * the segment.
 *
 * <p>The file, position and journal id state where the entry was written. They exclude bytes that only look like an
 * entry, for example a copy of a journal inside a record. The generation increases with each recovery and excludes
 * older entries that recovery has discarded. Such an entry may be intact itself but refer to batches that were lost. The
 * field "forced" has the previous sequence number, which helps to recognize a damaged header.
 *
 * @param place where the entry was written
 * @param sequence the sequence number of the entry
 * @param bytes the size of the entry
 * @param parts the batches in the entry, grouped by log
 * @param content the whole entry
 */
public record JournalEntry(EntryPosition place, long sequence, int bytes, List<Part> parts, ByteBuffer content) {
    /** The ASCII characters "SDJE". */
    static final int MAGIC = 0x53444a45;

    static final int LENGTH_AT = 4;
    static final int CRC_AT = 8;
    static final int COVERED_AT = 12;
    static final int JOURNAL_ID_AT = 20;
    static final int GENERATION_AT = 28;
    static final int SEQUENCE_AT = 36;
    static final int FORCED_AT = 44;
    private static final int PARTS_AT = 52;
    static final int HEADER_BYTES = 56;
    static final int PART_BYTES = 16 + 4 + 4 + 8 + 4 + 8 + 8 + 4 + 4;

    /**
     * Describes consecutive batches of one log.
     *
     * @param inlineAt the position of the batches in the entry, or -1 if they are only in the segment
     * @param segmentBase the base offset of the segment that contains the batches
     * @param position the position of the batches in that segment
     * @param digest the {@link BatchDigest} of the batches
     */
    public record Part(
            UUID topicId,
            int partition,
            int inlineAt,
            long segmentBase,
            int position,
            long baseOffset,
            long nextOffset,
            int bytes,
            int digest) {
        /** Returns whether the entry contains the batches instead of a reference to them. */
        public boolean isInline() {
            return inlineAt >= 0;
        }

        /** Returns whether these are the batches of the part, undamaged. */
        public boolean matches(ByteBuffer batches) {
            BatchDigest found = new BatchDigest();
            return batches.remaining() == bytes && found.addIfValid(batches) && found.value() == digest;
        }

        /** Returns the key of the log to which the batches belong. */
        public CheckpointEntry.Key key() {
            return new CheckpointEntry.Key(topicId, partition);
        }
    }

    /** Identifies the place where an entry begins. */
    public record EntryPosition(int file, int position) {}

    /** Identifies the journal and the number of recoveries before an entry was written. */
    public record Origin(long journalId, long generation) {}

    static void encodeHeader(
            ByteBuffer into, int bytes, EntryPosition place, Origin origin, long sequence, long forced, int parts) {
        into.putInt(MAGIC)
                .putInt(bytes)
                .putInt(0)
                .putInt(place.file())
                .putInt(place.position())
                .putLong(origin.journalId())
                .putLong(origin.generation())
                .putLong(sequence)
                .putLong(forced)
                .putInt(parts);
    }

    static void encodePart(ByteBuffer into, WrittenBatches part, boolean isReference, int digest) {
        UUID topicId = part.log().id().topicId();
        into.putLong(topicId.getMostSignificantBits())
                .putLong(topicId.getLeastSignificantBits())
                .putInt(part.log().id().partition())
                .putInt(isReference ? 1 : 0)
                .putLong(part.segment().baseOffset())
                .putInt(part.position())
                .putLong(part.baseOffset())
                .putLong(part.nextOffset())
                .putInt(part.bytes())
                .putInt(digest);
    }

    /** Returns the batches of a part, or null if they are not inline, or torn or damaged. */
    public @Nullable ByteBuffer intactBytesOf(Part part) {
        ByteBuffer batches = part.isInline() ? content.slice(part.inlineAt(), part.bytes()) : null;
        return batches != null && part.matches(batches) ? batches : null;
    }

    JournalEntry withContent(ByteBuffer whole) {
        return new JournalEntry(place, sequence, bytes, parts, whole);
    }

    /**
     * Decodes the entry at {@code at}. Returns null if its header is damaged, or if it was written by another origin or
     * at another place.
     */
    static @Nullable JournalEntry decode(ByteBuffer journal, int at, EntryPosition place, Origin origin) {
        JournalEntry entry = decodeHeader(journal.slice(at, journal.limit() - at), origin);
        return entry != null && entry.place.equals(place) && entry.bytes <= journal.limit() - at
                ? entry.withContent(journal.slice(at, entry.bytes))
                : null;
    }

    /** Like {@link #decode}, for a buffer that begins with the header and may lack the batches. */
    static @Nullable JournalEntry decodeHeader(ByteBuffer header, Origin origin) {
        if (!isHeaderValid(header, 0)) {
            return null;
        }
        int bytes = header.getInt(LENGTH_AT);
        header.position(COVERED_AT);
        var place = new EntryPosition(header.getInt(), header.getInt());
        if (!new Origin(header.getLong(), header.getLong()).equals(origin)) {
            return null;
        }
        long sequence = header.getLong();
        header.position(PARTS_AT);
        List<Part> parts = decodeParts(header, header.getInt());
        long inlineBytes =
                parts.stream().filter(Part::isInline).mapToLong(Part::bytes).sum();
        return header.position() + inlineBytes == bytes
                ? new JournalEntry(place, sequence, bytes, parts, header)
                : null;
    }

    /** Returns whether an entry begins at {@code at}, and the checksum of its header and parts is correct. */
    static boolean isHeaderValid(ByteBuffer journal, int at) {
        if (journal.limit() - at < HEADER_BYTES || journal.getInt(at) != MAGIC) {
            return false;
        }
        long end = HEADER_BYTES + (long) journal.getInt(at + PARTS_AT) * PART_BYTES;
        if (end < HEADER_BYTES || end > journal.limit() - at) {
            return false;
        }
        CRC32C crc = new CRC32C();
        crc.update(journal.slice(at + COVERED_AT, (int) end - COVERED_AT));
        return (int) crc.getValue() == journal.getInt(at + CRC_AT);
    }

    private static List<Part> decodeParts(ByteBuffer content, int count) {
        List<Part> parts = new ArrayList<>(count);
        int inlineAt = HEADER_BYTES + count * PART_BYTES;
        for (int i = 0; i < count; i++) {
            UUID topicId = new UUID(content.getLong(), content.getLong());
            int partition = content.getInt();
            boolean isInline = content.getInt() == 0;
            long segmentBase = content.getLong();
            int position = content.getInt();
            long baseOffset = content.getLong();
            long nextOffset = content.getLong();
            int bytes = content.getInt();
            int digest = content.getInt();
            parts.add(new Part(
                    topicId,
                    partition,
                    isInline ? inlineAt : -1,
                    segmentBase,
                    position,
                    baseOffset,
                    nextOffset,
                    bytes,
                    digest));
            inlineAt += isInline ? bytes : 0;
        }
        return parts;
    }
}
