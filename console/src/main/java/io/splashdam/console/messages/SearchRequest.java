package io.splashdam.console.messages;

import io.splashdam.broker.cluster.TopicImage;
import io.splashdam.console.filter.Filter;
import io.splashdam.console.filter.Format;
import io.splashdam.console.http.Refusal;
import io.splashdam.console.schemas.Decoder;
import io.splashdam.console.schemas.Schemas;
import io.splashdam.console.search.Query;
import io.splashdam.console.search.Search;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Holds the body of a search. All fields are optional.
 *
 * @param columns the fields of the values to show, or null to let the server choose
 * @param after makes the search a step of a live tail
 * @param positions records to return instead of searching, for example with other columns
 */
record SearchRequest(
        @Nullable String where,
        @Nullable Long fromMs,
        @Nullable Long toMs,
        @Nullable Set<Integer> partitions,
        @Nullable Boolean uncommitted,
        @Nullable String keyFormat,
        @Nullable String valueFormat,
        @Nullable List<String> columns,
        @Nullable Integer limit,
        @Nullable String cursor,
        @Nullable String after,
        @Nullable List<Search.Match> positions) {
    private static final int MAX_LIMIT = 100;

    /** Runs a parser of the user's input, whose exceptions have messages for the user. */
    static <T> T orRefuse(Supplier<T> parser) {
        try {
            return parser.get();
        } catch (IllegalArgumentException e) {
            throw Refusal.badRequest(String.valueOf(e.getMessage()));
        }
    }

    static int partition(TopicImage topic, long number) {
        if (number < 0 || number >= topic.partitions()) {
            throw Refusal.badRequest("The partition must be from 0 to " + (topic.partitions() - 1) + ".");
        }
        return (int) number;
    }

    void check(TopicImage topic) {
        if (maxMatches() < 0 || maxMatches() > MAX_LIMIT || (positions != null && positions.size() > MAX_LIMIT)) {
            throw Refusal.badRequest("A request can return from 0 to " + MAX_LIMIT + " messages.");
        }
        if (fromMs != null && toMs != null && fromMs > toMs) {
            throw Refusal.badRequest("The time range ends before it begins.");
        }
        partitionsOf(topic).forEach(each -> partition(topic, each));
        if (positions != null) {
            positions.forEach(each -> partition(topic, each.partition()));
        }
    }

    int maxMatches() {
        return Objects.requireNonNullElse(limit, MAX_LIMIT);
    }

    Collection<Integer> partitionsOf(TopicImage topic) {
        return partitions != null
                ? partitions
                : IntStream.range(0, topic.partitions()).boxed().toList();
    }

    Decoder decoder(Schemas schemas, TopicImage topic) {
        return new Decoder(schemas, topic.name(), Content.formatNamed(keyFormat), Content.formatNamed(valueFormat));
    }

    Query query(Decoder decoder) {
        return new Query(
                orRefuse(() -> new Filter(
                        Objects.requireNonNullElse(where, ""), Format.named(keyFormat), Format.named(valueFormat))),
                where == null || where.isBlank() ? null : decoder,
                Objects.requireNonNullElse(fromMs, Long.MIN_VALUE),
                Objects.requireNonNullElse(toMs, Long.MAX_VALUE),
                Boolean.TRUE.equals(uncommitted));
    }
}
