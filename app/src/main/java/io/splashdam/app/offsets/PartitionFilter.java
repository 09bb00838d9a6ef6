package io.splashdam.app.offsets;

import io.splashdam.shell.CommandFailure;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/**
 * Selects partitions in the format of Kafka's option {@code --topic-partitions}. Pure.
 *
 * <pre>
 *   orders   orders:3   orders:1-3 (1 and 2)   orders:2-   orders:-3   :0   separated by commas; topics are regular expressions
 * </pre>
 */
record PartitionFilter(List<Rule> rules) {
    /**
     * Selects a range of partitions.
     *
     * @param to exclusive
     */
    record Rule(Pattern topic, int from, int to) {
        boolean includes(String name, int partition) {
            return partition >= from
                    && partition < to
                    && (topic.pattern().equals(name) || topic.matcher(name).matches());
        }
    }

    static PartitionFilter parse(String text) {
        var rules = new ArrayList<Rule>();
        for (String rule : text.split(",", -1)) {
            int colon = rule.lastIndexOf(':');
            String topic = colon < 0 ? rule : rule.substring(0, colon);
            rules.add(rule(topic.isEmpty() ? ".*" : topic, colon < 0 ? "" : rule.substring(colon + 1), rule));
        }
        return new PartitionFilter(List.copyOf(rules));
    }

    /**
     * Selects partitions of the topics that match an expression. {@code numbers} is a list such as {@code 0,2}, or
     * empty for all.
     */
    static PartitionFilter of(String topic, String numbers) {
        var rules = new ArrayList<Rule>();
        for (String number : numbers.split(",", -1)) {
            rules.add(rule(topic, number.strip(), numbers));
        }
        return new PartitionFilter(List.copyOf(rules));
    }

    private static Rule rule(String topic, String range, String whole) {
        if (!range.matches("|\\d{1,9}|\\d{0,9}-\\d{0,9}") || range.equals("-")) {
            throw CommandFailure.usage(
                    "'" + whole + "' is not a valid list of partitions", "write TOPIC:0, TOPIC:1-3 or TOPIC:2-");
        }
        int dash = range.indexOf('-');
        int from = range.isEmpty() || dash == 0 ? 0 : Integer.parseInt(dash < 0 ? range : range.substring(0, dash));
        int to = range.isEmpty() || dash == range.length() - 1
                ? Integer.MAX_VALUE
                : dash < 0 ? from + 1 : Integer.parseInt(range.substring(dash + 1));
        try {
            return new Rule(Pattern.compile(topic), from, to);
        } catch (PatternSyntaxException e) {
            throw CommandFailure.usage(
                    "'" + topic + "' is not a valid regular expression (" + e.getDescription() + ")",
                    "quote it: \\Q…\\E");
        }
    }

    boolean includes(String topic, int partition) {
        return rules.stream().anyMatch(rule -> rule.includes(topic, partition));
    }
}
