package io.splashdam.connect.internal.file.data;

import io.splashdam.connect.internal.file.read.ContentChecksum;
import io.splashdam.connect.internal.table.WriterId;
import io.splashdam.pipeline.connector.SourceHistory;
import io.splashdam.pipeline.connector.SourceRecord;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Holds the hashes of the records that a file had in its earlier readings. It reads them from the topic, and needs about 60 bytes
 * of heap for each, and 8 for each field. A record is known by its index. Owned by one thread.
 */
final class KnownRecords {
    static final int NONE = -1;

    private final List<Reading> readings;
    private final RecordIds ids;

    /** The corrected and the rejected lines. Their indexes follow those of the records of the topic. */
    private final List<Span> lines = new ArrayList<>();

    private final Map<Span, Integer> lineIndexes = new HashMap<>();
    private final long[] hashes;
    private final Fields fields = new Fields();
    private final long[][] rows;
    private final Map<Reading, Resemblance> resemblances = new HashMap<>();
    private final BitSet found = new BitSet();
    private int missingCount;

    /** The value of a record of the latest reading, or null. */
    private byte @Nullable [] sample;

    private final long sampleId;

    /** An open-addressed table with the first index of each hash. */
    private final int[] firsts;

    /** Links the indexes that have the same hash. Those of later readings come first. */
    private final int[] nexts;

    /** @param readings begins with the latest */
    KnownRecords(List<Reading> readings, WriterId writer, SourceHistory history) {
        List<Span> spans =
                readings.stream().flatMap(reading -> reading.spans().stream()).toList();
        this.readings = readings;
        this.ids = new RecordIds(spans);
        this.missingCount = Math.toIntExact(ids.size());
        for (Span span : spans) {
            if (span.hash() != null && lineIndexes.putIfAbsent(span, missingCount + lines.size()) == null) {
                lines.add(span);
            }
        }
        this.sampleId = readings.get(0).spans().stream()
                .filter(span -> span.hash() == null)
                .mapToLong(Span::first)
                .max()
                .orElse(-1);
        this.hashes = new long[missingCount + lines.size()];
        this.rows = new long[hashes.length][];
        Arrays.fill(rows, new long[0]);
        this.nexts = new int[hashes.length];
        this.firsts = new int[Integer.highestOneBit(Math.max(1, hashes.length)) * 4];
        read(ids.sinceMs(), writer, history);
        // The time is only a hint, because a clock can be set back.
        read(0, writer, history);
        lines.forEach(this::addLine);
        link();
    }

    /** Returns the id of a record of the topic, or -1 if the source has not written it as an event. */
    static long idOf(SourceRecord record, WriterId writer) {
        String text = writer.restOfMark(record);
        return text == null || text.isEmpty() ? -1 : Long.parseLong(text, Span.RADIX);
    }

    private void read(long fromMs, WriterId writer, SourceHistory history) {
        if (missingCount == 0) {
            return;
        }
        history.read(fromMs, record -> {
            long id = idOf(record, writer);
            int index = (int) ids.indexOf(id);
            if (index >= 0 && !found.get(index)) {
                found.set(index);
                hashes[index] = ContentChecksum.hash(record.value());
                rows[index] = fields.of(record);
                sample = id == sampleId ? record.value() : sample;
                missingCount--;
            }
            return missingCount > 0;
        });
    }

    private void addLine(Span line) {
        int index = Objects.requireNonNull(lineIndexes.get(line));
        found.set(index);
        hashes[index] = Objects.requireNonNull(line.hash());
        if (!line.isRejected()) {
            rows[index] = rows[(int) ids.indexOf(line.first())];
        }
    }

    private void link() {
        Arrays.fill(firsts, NONE);
        int[] lasts = new int[firsts.length];
        BitSet unlinked = (BitSet) found.clone();
        readings.forEach(reading -> indexesOf(reading.spans()).forEachOrdered(index -> {
            if (unlinked.get(index)) {
                unlinked.clear(index);
                int slot = slotOf(hashes[index]);
                if (firsts[slot] == NONE) {
                    firsts[slot] = index;
                } else {
                    nexts[lasts[slot]] = index;
                }
                lasts[slot] = index;
                nexts[index] = NONE;
            }
        }));
    }

    private int slotOf(long hash) {
        int slot = (int) hash & (firsts.length - 1);
        while (firsts[slot] != NONE && hashes[firsts[slot]] != hash) {
            slot = (slot + 1) & (firsts.length - 1);
        }
        return slot;
    }

    List<Reading> readings() {
        return readings;
    }

    byte @Nullable [] sample() {
        return sample;
    }

    int size() {
        return hashes.length;
    }

    /** Returns an index for each record and rejected line of some spans. It is {@link #NONE} for those that are not known. */
    IntStream indexesOf(List<Span> spans) {
        return spans.stream().flatMapToInt(span -> {
            if (span.hash() != null) {
                return IntStream.of(lineIndexes.getOrDefault(span, NONE));
            }
            int first = (int) ids.indexOf(span.first());
            return IntStream.range(0, Math.toIntExact(span.count())).map(i -> first < 0 ? NONE : first + i);
        });
    }

    Span spanAt(int index) {
        return index < ids.size() ? ids.at(index) : lines.get(index - (int) ids.size());
    }

    boolean isRejected(int index) {
        return index >= ids.size() && spanAt(index).isRejected();
    }

    /** Returns true if the topic no longer has a record, so that its hash is unknown. */
    boolean isMissing(int index) {
        return !found.get(index);
    }

    Fields fields() {
        return fields;
    }

    /** Returns the fields of a record. An accepted correction has those of the record that the topic has. */
    long[] rowAt(int index) {
        return rows[index];
    }

    /** Keeps the result, because a service needs it for each appended line. */
    Resemblance resemblanceOf(Reading reading) {
        return resemblances.computeIfAbsent(reading, any -> {
            BitSet seen = new BitSet();
            List<long[]> distinct = new ArrayList<>();
            indexesOf(reading.spans()).filter(index -> rows[index].length > 0).forEach(index -> {
                int slot = slotOf(hashes[index]);
                if (!seen.get(slot)) {
                    seen.set(slot);
                    distinct.add(rows[index]);
                }
            });
            return new Resemblance(distinct, fields.width());
        });
    }

    /** Returns a matcher for the records that follow those of a reading. */
    Matcher after(Reading reading) {
        return new Matcher(reading);
    }

    /** Finds the known record for each record of a file. Identical lines take one record each. Owned by one thread. */
    final class Matcher {
        private final int[] candidates = firsts.clone();
        private final BitSet taken = new BitSet();
        private long uncompared;
        private int successor;

        private Matcher(Reading reading) {
            indexesOf(reading.spans()).filter(index -> index != NONE).forEach(taken::set);
            uncompared = reading.uncompared() - reading.count();
        }

        /** Returns the index of the next record of the file, or {@link #NONE} if it is new. */
        int take(long hash) {
            if (uncompared-- > 0) {
                return NONE;
            }
            boolean continues = found.get(successor) && hashes[successor] == hash && !taken.get(successor);
            int index = continues ? successor : firstUntaken(slotOf(hash));
            if (index != NONE) {
                taken.set(index);
                successor = index + 1;
            }
            return index != NONE ? index : rejected(hash);
        }

        private int firstUntaken(int slot) {
            while (candidates[slot] != NONE && taken.get(candidates[slot])) {
                candidates[slot] = nexts[candidates[slot]];
            }
            return candidates[slot];
        }

        /** Returns the index of a line that has been rejected before, or {@link #NONE}. */
        int rejected(long hash) {
            return lineIndexes.isEmpty() ? NONE : lineIndexes.getOrDefault(Span.ofRejected(hash), NONE);
        }

        boolean isTaken(int index) {
            return taken.get(index);
        }
    }
}
