package io.splashdam.console.http;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Holds one page of a list. The parameters {@code filter}, {@code sort}, {@code skip} and {@code limit} select it.
 *
 * @param total the number of rows that match the filter
 */
public record Listing<T>(int total, int skip, int limit, List<T> rows) {
    private static final int DEFAULT_ROWS = 50;
    private static final int MAX_ROWS = 1_000;

    /**
     * Selects a page. Without {@code sort}, the rows keep their order. A minus sign before it reverses the order.
     *
     * @param name the text that the filter searches, and the order {@code name}
     * @param orders further values of {@code sort}
     */
    public static <T> Listing<T> of(
            Call call, Stream<T> all, Function<T, String> name, Map<String, ToDoubleFunction<T>> orders) {
        String filter = call.text("filter").toLowerCase(Locale.ROOT);
        List<T> rows = all.filter(row -> filter.isEmpty()
                        || name.apply(row).toLowerCase(Locale.ROOT).contains(filter))
                .collect(Collectors.toCollection(ArrayList::new));
        String sort = call.text("sort");
        if (!sort.isEmpty()) {
            String key = sort.startsWith("-") ? sort.substring(1) : sort;
            ToDoubleFunction<T> number = orders.get(key);
            if (number == null && !key.equals("name")) {
                throw Refusal.badRequest(
                        "sort=" + sort + ": expected name or one of " + new TreeSet<>(orders.keySet()) + ".");
            }
            Comparator<T> order = number == null ? Comparator.comparing(name) : Comparator.comparingDouble(number);
            rows.sort(key.equals(sort) ? order : order.reversed());
        }
        int skip = (int) Math.min(call.number("skip", 0, Integer.MAX_VALUE), rows.size());
        int limit = (int) call.number("limit", DEFAULT_ROWS, MAX_ROWS);
        return new Listing<>(rows.size(), skip, limit, rows.subList(skip, Math.min(rows.size(), skip + limit)));
    }

    Listing<T> firstHalf() {
        return new Listing<>(total, skip, rows.size() / 2, rows.subList(0, rows.size() / 2));
    }

    /** Converts the rows of this page. */
    public <R> Listing<R> map(Function<T, R> convert) {
        return new Listing<>(total, skip, limit, rows.stream().map(convert).toList());
    }
}
