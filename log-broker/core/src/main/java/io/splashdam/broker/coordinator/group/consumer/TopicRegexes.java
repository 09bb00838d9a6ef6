package io.splashdam.broker.coordinator.group.consumer;

import io.splashdam.broker.cluster.ClusterImage;
import io.splashdam.broker.cluster.ErrorCode;
import io.splashdam.broker.cluster.TopicImage;
import io.splashdam.broker.coordinator.ClientPattern;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Matches the regular expressions of subscriptions against topic names. Internal topics never match. */
final class TopicRegexes {
    private static final int MAX_QUOTED_CHARS = 100;

    private TopicRegexes() {}

    /** Returns null if the expression is valid, otherwise the error. */
    static @Nullable GroupError check(String regex) {
        String flaw = ClientPattern.flawOf(regex);
        String quoted = regex.length() > MAX_QUOTED_CHARS ? regex.substring(0, MAX_QUOTED_CHARS) + "…" : regex;
        return flaw == null
                ? null
                : new GroupError(
                        ErrorCode.INVALID_REGULAR_EXPRESSION,
                        "The subscription's pattern `" + quoted + "` cannot be compiled: " + flaw + ".");
    }

    /** Returns null if all expressions of a group may be evaluated, otherwise the error. */
    static @Nullable GroupError checkCost(Set<String> regexes, List<String> topics) {
        return ClientPattern.isAffordable(regexes, topics)
                ? null
                : new GroupError(
                        ErrorCode.INVALID_REGULAR_EXPRESSION,
                        "The patterns of the group are too large to be matched against " + topics.size()
                                + " topics. Shorten them, or subscribe to the topics by name.");
    }

    /** Returns the names of the topics that an expression can match. */
    static List<String> candidates(ClusterImage image, Predicate<String> isVisible) {
        return image.topics().stream()
                .filter(topic -> !topic.isInternal())
                .map(TopicImage::name)
                .filter(isVisible)
                .toList();
    }

    /** Returns the matching names. Returns none if the expression is invalid, which another broker may have accepted. */
    static SortedSet<String> resolve(String regex, List<String> candidates) {
        return candidates.stream().filter(ClientPattern.compile(regex)).collect(Collectors.toCollection(TreeSet::new));
    }
}
