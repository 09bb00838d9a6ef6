package io.splashdam.connect.internal.file.data;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.splashdam.connect.format.FileFormat;
import io.splashdam.connect.internal.parse.Keys;
import io.splashdam.connect.internal.parse.ObjectFields;
import io.splashdam.pipeline.connector.SourceRecord;
import io.splashdam.pipeline.internal.index.Digest;
import io.splashdam.pipeline.internal.index.Digester;
import io.splashdam.pipeline.internal.index.IdSet;
import io.splashdam.streams.serde.FieldNames;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reduces a line to the digest of its id and a hash of its content. The order of columns, the spelling of their names and empty
 * fields do not count. Owned by one thread.
 */
public final class LineDigests {
    private static final int OTHER = -1;
    private static final int IGNORED = -2;

    /** The names of further fields are examined for each line, so that objects whose names are data need no more memory. */
    private static final int MAX_KNOWN_COLUMNS = 1024;

    private static final long FNV_PRIME = 0x100000001b3L;

    /** The bits of an {@link #outline} that stand for the names of the columns. */
    private static final long NAME_BITS = 0xffff;

    /** @param role the index among the columns of the id, or one of the constants */
    // Instances are never compared.
    @SuppressWarnings("ArrayRecordComponent")
    private record Column(byte[] name, long nameHash, int role, boolean isRead) {}

    private final EventIds.Rule rule;
    private final boolean hasFields;
    private final List<String> idNames;
    private final Set<String> ignoredNames = new HashSet<>();

    /** The index of the column of the id that is also the key, which can be a path; or -1. */
    private final int keyIndex;

    private final ObjectFields fields = new ObjectFields();
    private final Digester digester = new Digester();

    /** The columns of the last line, by their places. */
    private final List<Column> columns = new ArrayList<>();

    /** The simplified names of the columns that the readers of the topic use. Null if they may use all. */
    private @Nullable Set<String> readNames;

    private final byte[] @Nullable [] idParts;
    private long content;
    private long names;
    private long readContent;
    private long wholeHigh;
    private long wholeLow;

    /** What {@link #readEntry} has found of the last part of an id, and of its other parts. */
    private long entry;

    private long otherParts;

    /** @param fileNameField is ignored, because a line is the same event in any file */
    public LineDigests(EventIds ids, FileFormat format, @Nullable String fileNameField) {
        this.rule = ids.rule();
        this.hasFields = DataFileOptions.hasFields(format);
        this.idNames = ids.columns().stream().map(FieldNames::simplify).toList();
        this.keyIndex = format.key() == null ? -1 : ids.columns().indexOf(format.key());
        this.idParts = new byte[idNames.size()][];
        Stream.concat(ids.ignored().stream(), Stream.ofNullable(fileNameField))
                .forEach(name -> ignoredNames.add(FieldNames.simplify(name)));
    }

    /** Sets the columns whose values an {@link #outline} has, or null for all. Must precede the first line. */
    void setReadColumns(@Nullable Set<String> simplifiedNames) {
        readNames = simplifiedNames;
    }

    /** Returns the id of a line for a comparison with other lines of the same source, or null if it has none. */
    public byte @Nullable [] idOf(SourceRecord record) {
        // Without ids, no two lines are the same event.
        Digest id = rule == EventIds.Rule.NONE ? new Digest(0, ++wholeLow) : read(record);
        return id == null
                ? null
                : ByteBuffer.allocate(2 * Long.BYTES)
                        .putLong(id.high())
                        .putLong(id.low())
                        .array();
    }

    /** Examines a line. Returns the digest of its id, or null if it has none. */
    @Nullable
    Digest read(SourceRecord record) {
        byte[] value = Objects.requireNonNullElse(record.value(), new byte[0]);
        Arrays.fill(idParts, null);
        content = 0;
        names = 0;
        readContent = record.key() instanceof byte[] key && readNames != null ? hash(0, key, 0, key.length) : 0;
        wholeHigh = 0;
        wholeLow = 0;
        if (hasFields && fields.open(value)) {
            for (int place = 0; fields.next(); place++) {
                readField(value, columnAt(place, value));
            }
        } else {
            addContent(0, value, 0, value.length);
        }
        return rule == EventIds.Rule.WHOLE_LINE ? new Digest(wholeHigh, wholeLow) : idOfParts(record.key());
    }

    /** Reads a line only as far as its id, which must have columns. Returns its entry for an {@link IdSet}, or {@link IdSet#NO_ID}. */
    long readEntry(byte[] value, int from, int to, byte @Nullable [] key) {
        entry = IdSet.NO_ID;
        otherParts = 0;
        int missing = idNames.size();
        boolean needsKey = keyIndex >= 0;
        boolean isObject = hasFields && fields.open(value, from, to);
        for (int place = 0; isObject && missing > 0 && fields.next(); place++) {
            int role = columnAt(place, value).role();
            if (role >= 0 && !fields.isEmpty()) {
                if (fields.hasDotOrEscape()) {
                    byte[] part = idPart(value);
                    addToEntry(role, part, 0, part.length);
                } else {
                    addToEntry(role, value, fields.valueFrom(), fields.valueTo());
                }
                needsKey &= role != keyIndex;
                missing--;
            }
        }
        if (missing == 1 && needsKey && key != null && key.length > 0) {
            addToEntry(keyIndex, key, 0, key.length);
            missing--;
        }
        return missing == 0 && entry != IdSet.NO_ID ? IdSet.withParts(entry, otherParts) : IdSet.NO_ID;
    }

    private void addToEntry(int role, byte[] bytes, int start, int to) {
        int from = afterLeadingZeros(bytes, start, to);
        if (role < idNames.size() - 1) {
            otherParts += IdSet.hash((long) (role + 1) << Integer.SIZE, bytes, from, to);
        } else if (from < to) {
            entry = IdSet.entryOf(bytes, from, to);
        }
    }

    /**
     * A spreadsheet saves the id 0001 as 1. Both are one id, but the {@link #content} has the zeros, so such a line is a correction and
     * is never skipped.
     */
    private static int afterLeadingZeros(byte[] bytes, int from, int to) {
        int first = from;
        while (first < to - 1 && bytes[first] == '0') {
            first++;
        }
        for (int i = first; first > from && i < to; i++) {
            if (bytes[i] < '0' || bytes[i] > '9') {
                return from;
            }
        }
        return first;
    }

    /** Returns the hash of the line that was read last. */
    long content() {
        return content;
    }

    /** Returns a hash of the names of that line's columns, together with one of its key and of the values that are read. */
    long outline() {
        return readNames == null ? 0 : (names & NAME_BITS) | (readContent & ~NAME_BITS);
    }

    /** Returns true if the lines of two outlines have other columns, but the readers of the topic cannot tell them apart. */
    static boolean differOnlyInUnreadColumns(long outline, long other) {
        return outline != other && (outline & ~NAME_BITS) == (other & ~NAME_BITS);
    }

    private Column columnAt(int place, byte[] object) {
        Column known = place < columns.size() ? columns.get(place) : null;
        if (known != null
                && Arrays.equals(known.name(), 0, known.name().length, object, fields.nameFrom(), fields.nameTo())) {
            return known;
        }
        String name = FieldNames.simplify(fields.name());
        int role = idNames.contains(name) ? idNames.indexOf(name) : ignoredNames.contains(name) ? IGNORED : OTHER;
        byte[] simplified = name.getBytes(UTF_8);
        var column = new Column(
                Arrays.copyOfRange(object, fields.nameFrom(), fields.nameTo()),
                hash(0, simplified, 0, simplified.length),
                role,
                readNames != null && readNames.contains(name));
        if (known != null) {
            columns.set(place, column);
        } else if (place < MAX_KNOWN_COLUMNS) {
            columns.add(column);
        }
        return column;
    }

    private void readField(byte[] object, Column column) {
        names += column.role() == IGNORED ? 0 : column.nameHash();
        if (column.role() == IGNORED || fields.isEmpty()) {
            return;
        }
        if (column.role() == OTHER) {
            long hash = addContent(column.nameHash(), object, fields.valueFrom(), fields.valueTo());
            readContent += column.isRead() ? hash : 0;
        } else {
            byte[] part = idPart(object);
            idParts[column.role()] = part;
            addContent(column.nameHash(), part, 0, part.length);
        }
    }

    /** An id has one form, whether JSON escapes its characters or pandas writes 17 as 17.0. */
    private byte[] idPart(byte[] object) {
        return fields.hasDotOrEscape()
                ? Keys.ofUnquoted(fields.value()).getBytes(UTF_8)
                : Arrays.copyOfRange(object, fields.valueFrom(), fields.valueTo());
    }

    /** Sums do not depend on the order of the columns. Returns the hash of the field. */
    private long addContent(long nameHash, byte[] bytes, int from, int to) {
        long hash = hash(nameHash, bytes, from, to);
        content += hash;
        if (rule == EventIds.Rule.WHOLE_LINE) {
            Digest field = digester.add(nameHash).add(bytes, from, to - from).finish();
            wholeHigh += field.high();
            wholeLow += field.low();
        }
        return hash;
    }

    static long hash(long seed, byte[] bytes, int from, int to) {
        long hash = seed + to - from;
        for (int i = from; i < to; i++) {
            hash = (hash ^ (bytes[i] & 0xff)) * FNV_PRIME;
        }
        return Digest.mix(hash);
    }

    /** Returns true if all parts of the id are known. */
    private boolean completeId(byte @Nullable [] key) {
        if (keyIndex >= 0 && idParts[keyIndex] == null && key != null && key.length > 0) {
            idParts[keyIndex] = key;
        }
        for (byte[] part : idParts) {
            if (part == null) {
                return false;
            }
        }
        return true;
    }

    private @Nullable Digest idOfParts(byte @Nullable [] key) {
        if (!completeId(key)) {
            return null;
        }
        for (int i = 0; i < idParts.length; i++) {
            byte[] part = Objects.requireNonNull(idParts[i]);
            int from = afterLeadingZeros(part, 0, part.length);
            idParts[i] = from == 0 ? part : Arrays.copyOfRange(part, from, part.length);
        }
        if (idParts.length == 1 && idParts[0] instanceof byte[] only && only.length <= Digest.MAX_SHORT_BYTES) {
            return Digest.ofShort(only);
        }
        for (byte[] part : idParts) {
            digester.add(part);
        }
        return digester.finish();
    }

    record Change(String column, String from, String to) {}

    /** Returns the fields in which two lines differ. */
    List<Change> differences(SourceRecord before, SourceRecord after) {
        Map<String, Map.Entry<String, String>> old = fieldsOf(before);
        Map<String, Map.Entry<String, String>> now = fieldsOf(after);
        Map<String, Map.Entry<String, String>> all = new LinkedHashMap<>(now);
        old.forEach(all::putIfAbsent);
        List<Change> differences = new ArrayList<>();
        all.forEach((name, field) -> {
            String from = old.containsKey(name) ? old.get(name).getValue() : "nothing";
            String to = now.containsKey(name) ? now.get(name).getValue() : "nothing";
            if (!from.equals(to)) {
                differences.add(new Change(field.getKey(), from, to));
            }
        });
        return differences;
    }

    private Map<String, Map.Entry<String, String>> fieldsOf(SourceRecord record) {
        Map<String, Map.Entry<String, String>> found = new LinkedHashMap<>();
        boolean isObject = fields.open(Objects.requireNonNullElse(record.value(), new byte[0]));
        while (isObject && fields.next()) {
            String name = FieldNames.simplify(fields.name());
            if (!fields.isEmpty() && !ignoredNames.contains(name)) {
                found.put(name, Map.entry(fields.name(), fields.value()));
            }
        }
        return found;
    }
}
