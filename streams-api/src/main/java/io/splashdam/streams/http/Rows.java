package io.splashdam.streams.http;

import io.splashdam.broker.console.Page;
import io.splashdam.state.StoreShape;
import io.splashdam.state.store.StorePage;
import io.splashdam.streams.engine.pattern.KeptEvent;
import io.splashdam.streams.engine.pattern.MatchState;
import io.splashdam.streams.engine.query.AskedStore;
import io.splashdam.streams.engine.serde.Codec;
import io.splashdam.streams.engine.serde.RegistrySerde;
import io.splashdam.streams.engine.timer.KeyTimers;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.KafkaException;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.util.RawValue;

/**
 * Rows of a store, converted for JSON.
 *
 * @param rows each row has the fields {@code key} and {@code value}. Windows and sessions also have {@code start} and
 *     {@code end}, and versions {@code validFrom}. Times are in milliseconds since 1970.
 * @param next the position after these rows; null if there are no more rows
 */
record Rows(List<Map<String, Object>> rows, @Nullable String next) {
    private static final long MAX_PAGE_BYTES = 1 << 20;

    private record Undecoded(@Nullable String undecoded, String hex) {}

    /** Collects the rows of a response, up to a number and a size. */
    private static final class Collected {
        final List<Map<String, Object>> rows = new ArrayList<>();
        final int limit;
        long bytes;

        Collected(int limit) {
            this.limit = limit;
        }

        boolean isFull() {
            return rows.size() >= limit || bytes >= MAX_PAGE_BYTES;
        }
    }

    /**
     * Reads at most {@code limit} rows, and about 1 MiB, from the partitions that are in this process.
     *
     * @param from {@link #next} of the previous rows; null to begin with the first row
     */
    static Rows read(AskedStore store, StorePage.Query query, @Nullable String from, int limit) {
        Position position = from == null ? new Position(0, null) : Position.parse(from);
        var found = new Collected(limit);
        while (position.partition() < store.owner().partitions()) {
            if (found.isFull()) {
                return new Rows(found.rows, position.toString());
            }
            position = store.owner().has(position.partition())
                    ? read(store, query, position, found)
                    : new Position(position.partition() + 1, null);
        }
        return new Rows(found.rows, null);
    }

    /** Reads the rows of one key: a single row, or one for each window or session. */
    static Rows ofKey(AskedStore store, int partition, StorePage.Query query, int limit) {
        var found = new Collected(limit);
        Position position = new Position(partition, null);
        while (position.partition() == partition && !found.isFull()) {
            position = read(store, query, position, found);
        }
        return new Rows(found.rows, position.partition() == partition ? position.toString() : null);
    }

    /** Reads a page into {@code into} and returns the position after it. */
    private static Position read(AskedStore store, StorePage.Query query, Position from, Collected into) {
        record PageResult(StorePage page, StoreShape.Kind kind) {}
        int left = into.limit - into.rows.size();
        long leftBytes = MAX_PAGE_BYTES - into.bytes;
        PageResult found = store.ask(
                from.partition(),
                open -> new PageResult(
                        StorePage.read(open, query, from.stored(), left, leftBytes),
                        open.spec().shape().kind()));
        for (StorePage.Entry entry : found.page().entries()) {
            // JSON can be much larger than the bytes of a schema.
            if (into.isFull()) {
                return new Position(from.partition(), entry.storedKey());
            }
            into.bytes += entry.storedKey().length + entry.value().length;
            into.rows.add(row(store, found.kind(), entry, found.page().prefixBytes(), into));
        }
        byte[] next = found.page().next();
        return next == null ? new Position(from.partition() + 1, null) : new Position(from.partition(), next);
    }

    private static Map<String, Object> row(
            AskedStore store, StoreShape.Kind kind, StorePage.Entry entry, int prefixBytes, Collected into) {
        Map<String, Object> row = new LinkedHashMap<>();
        row.put("key", json(store.key(), entry.key(), 0, into));
        switch (kind) {
            case WINDOW -> {
                row.put("start", entry.startMs());
                row.put("end", store.windowSize().endMs(entry.startMs()));
            }
            case SESSION -> {
                row.put("start", entry.startMs());
                row.put("end", entry.endMs());
            }
            case VERSIONED -> row.put("validFrom", entry.startMs());
            case KEY_VALUE -> {}
        }
        Codec<?> records = store.records();
        byte[] value = entry.value();
        row.put(
                "value",
                records == null
                        ? json(store.value(), value, prefixBytes, into)
                        : jsonWithRecords(store.value().deserialize(value, 0, value.length), records, into));
        return row;
    }

    private static Object jsonWithRecords(Object value, Codec<?> records, Collected into) {
        return value instanceof MatchState state ? json(state, records, into) : json((KeyTimers) value, records, into);
    }

    private static Object json(MatchState state, Codec<?> records, Collected into) {
        List<Map<String, Object>> events = new ArrayList<>();
        for (KeptEvent event : state.recent()) {
            Map<String, Object> fields = new LinkedHashMap<>();
            fields.put("time", Instant.ofEpochMilli(event.timestampMs()).toString());
            fields.put("record", json(records, event.value(), 0, into));
            events.add(fields);
        }
        Map<String, Object> all = new LinkedHashMap<>(Map.of("partialMatches", state.partialMatches()));
        if (!state.awaitedStep().isEmpty()) {
            all.put("waitingFor", state.awaitedStep());
        }
        if (state.earlierEvents() > 0) {
            all.put("earlierEvents", state.earlierEvents());
        }
        all.put("events", events);
        return all;
    }

    private static Object json(KeyTimers timers, Codec<?> records, Collected into) {
        List<Map<String, Object>> listed = new ArrayList<>();
        for (KeyTimers.Timer timer : timers.timers()) {
            Map<String, Object> fields = new LinkedHashMap<>();
            fields.put("name", timer.name());
            fields.put("clock", timer.clock());
            fields.put("time", timer.time().toString());
            if (timer.record() instanceof KeyTimers.Waiting record) {
                fields.put("record", json(records, record.value(), 0, into));
            }
            listed.add(fields);
        }
        Map<String, Object> all = new LinkedHashMap<>(Map.of("timers", listed));
        if (timers.further() > 0) {
            all.put("further", timers.further());
        }
        return all;
    }

    private static Object json(Codec<?> serde, byte[] bytes, int at, Collected into) {
        RegistrySerde withSchema = RegistrySerde.of(serde);
        if (withSchema == null) {
            return ResponseJson.of(serde.deserialize(bytes, at, bytes.length - at));
        }
        try {
            String json = withSchema.toJson(serde, Arrays.copyOfRange(bytes, at, bytes.length));
            into.bytes += json.length();
            return new RawValue(json);
        } catch (KafkaException e) {
            return new Undecoded(e.getMessage(), HexFormat.of().formatHex(bytes, at, bytes.length));
        }
    }

    /**
     * A position in a store. Its text is part of a URL.
     *
     * @param stored the stored key at which to continue; null for the beginning of the partition
     */
    // Positions are never compared.
    @SuppressWarnings("ArrayRecordComponent")
    private record Position(int partition, byte @Nullable [] stored) {
        static Position parse(String text) {
            try {
                int dot = text.indexOf('.');
                return dot < 0
                        ? new Position(Integer.parseUnsignedInt(text), null)
                        : new Position(
                                Integer.parseUnsignedInt(text.substring(0, dot)),
                                Base64.getUrlDecoder().decode(text.substring(dot + 1)));
            } catch (IllegalArgumentException e) {
                throw new QueryFailure(
                        Page.BAD_REQUEST,
                        "next=" + text + ": expected the value of the field next in the previous response");
            }
        }

        @Override
        public String toString() {
            return stored == null
                    ? String.valueOf(partition)
                    : partition + "." + Base64.getUrlEncoder().withoutPadding().encodeToString(stored);
        }
    }
}
