package io.splashdam.streams.engine.query;

import io.splashdam.state.store.StorePage;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Holds entries of one key as a store has them. Instances exchange them as text, so they need no serde.
 *
 * <pre>
 *   splashdam-entries PARTITION [NEXT]
 *   STORED_KEY VALUE                      one line for each entry; all bytes are in Base64 for URLs
 * </pre>
 *
 * @param next the stored key at which the next page begins, or null
 */
// Instances are never compared.
@SuppressWarnings("ArrayRecordComponent")
public record StoredEntries(int partition, List<Map.Entry<byte[], byte[]>> entries, byte @Nullable [] next) {
    private static final String FORMAT = "splashdam-entries";

    /** Reads a page from the first of some partitions that has the key. */
    public static StoredEntries read(AskedStore store, byte[] key, List<Integer> partitions, byte @Nullable [] from) {
        var query = new StorePage.Query(key, key, 0, Long.MAX_VALUE);
        for (int partition : partitions) {
            StorePage page = store.ask(partition, open -> StorePage.read(open, query, from));
            if (!page.entries().isEmpty() || page.next() != null) {
                return new StoredEntries(
                        partition,
                        page.entries().stream()
                                .map(entry -> Map.entry(entry.storedKey(), entry.value()))
                                .toList(),
                        page.next());
            }
        }
        return new StoredEntries(-1, List.of(), null);
    }

    public String toText() {
        var text = new StringBuilder(FORMAT + " " + partition + (next == null ? "" : " " + encode(next)) + "\n");
        entries.forEach(entry -> text.append(encode(entry.getKey()))
                .append(' ')
                .append(encode(entry.getValue()))
                .append('\n'));
        return text.toString();
    }

    /** Returns null if the text has another format. */
    static @Nullable StoredEntries parse(String text) {
        if (!text.startsWith(FORMAT + " ")) {
            return null;
        }
        List<String[]> lines = text.lines().map(line -> line.split(" ", -1)).toList();
        String[] head = lines.getFirst();
        return new StoredEntries(
                Integer.parseInt(head[1]),
                lines.stream()
                        .skip(1)
                        .map(line -> Map.entry(decode(line[0]), decode(line[1])))
                        .toList(),
                head.length > 2 ? decode(head[2]) : null);
    }

    static String encode(byte[] bytes) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }

    /** Throws an {@link IllegalArgumentException} for invalid text. */
    public static byte[] decode(String text) {
        return Base64.getUrlDecoder().decode(text);
    }
}
