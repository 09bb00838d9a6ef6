package io.splashdam.streams.engine.simulation;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Computes windows and joins without the engine, as the lines of {@link Results}. No record is late. */
final class PlainLoops {
    private PlainLoops() {}

    static Stream<String> windows(List<Message> records, long sizeMs, long advanceMs) {
        Map<String, Integer> counts = new HashMap<>();
        for (Message record : records) {
            long timeMs = record.timestampMs();
            for (long startMs = timeMs - timeMs % advanceMs; startMs + sizeMs > timeMs; startMs -= advanceMs) {
                counts.merge(record.keyText() + "/" + startMs + "-" + (startMs + sizeMs), 1, Integer::sum);
            }
        }
        return counts.entrySet().stream().map(Object::toString);
    }

    static Stream<String> sessions(List<Message> records, long gapMs) {
        List<String> lines = new ArrayList<>();
        records.stream().collect(Collectors.groupingBy(Message::keyText)).forEach((key, ofKey) -> {
            long[] timesMs =
                    ofKey.stream().mapToLong(Message::timestampMs).sorted().toArray();
            int first = 0;
            for (int last = 0; last < timesMs.length; last++) {
                if (last == timesMs.length - 1 || timesMs[last + 1] - timesMs[last] > gapMs) {
                    lines.add(key + "/" + timesMs[first] + "-" + timesMs[last] + "=" + (last - first + 1));
                    first = last + 1;
                }
            }
        });
        return lines.stream();
    }

    static Stream<String> slidingWindows(List<Message> records, long differenceMs) {
        return records.stream()
                .flatMap(record -> Stream.of(record.timestampMs() - differenceMs, record.timestampMs() + 1)
                        .map(startMs -> record.keyText() + "/" + startMs + "-" + (startMs + differenceMs) + "="
                                + timesMs(records, record.keyText(), startMs, startMs + differenceMs)
                                        .count()))
                .filter(line -> !line.endsWith("=0"))
                .distinct();
    }

    /** Turns the line of a window into a record, which has the latest timestamp of that window. */
    static Message finalResult(String line, List<Message> records, boolean isEndIncluded) {
        String[] fields = line.split("[/=-]", -1);
        long lastMs = Long.parseLong(fields[2]) - (isEndIncluded ? 0 : 1);
        return Message.of(timesMs(records, fields[0], 0, lastMs).max().orElseThrow(), fields[0], line);
    }

    private static LongStream timesMs(List<Message> records, String key, long firstMs, long lastMs) {
        return records.stream()
                .filter(record -> record.keyText().equals(key))
                .mapToLong(Message::timestampMs)
                .filter(timeMs -> timeMs >= firstMs && timeMs <= lastMs);
    }

    static List<Message> join(List<Message> lefts, List<Message> rights, long differenceMs, boolean isOuter) {
        List<Message> joined = new ArrayList<>();
        List<Message> leftsAlone = new ArrayList<>(isOuter ? lefts : List.of());
        List<Message> rightsAlone = new ArrayList<>(isOuter ? rights : List.of());
        for (Message left : lefts) {
            for (Message right : rights) {
                if (left.keyText().equals(right.keyText())
                        && Math.abs(left.timestampMs() - right.timestampMs()) <= differenceMs) {
                    joined.add(pair(
                            left.timestampMs() > right.timestampMs() ? left : right,
                            left.valueText(),
                            right.valueText()));
                    leftsAlone.remove(left);
                    rightsAlone.remove(right);
                }
            }
        }
        leftsAlone.forEach(left -> joined.add(pair(left, left.valueText(), null)));
        rightsAlone.forEach(right -> joined.add(pair(right, null, right.valueText())));
        return joined;
    }

    /** Joins each record with the last row of its key that is not after it. The rows are in the order of time. */
    static List<Message> joinAsOf(List<Message> records, List<Message> rows) {
        List<Message> joined = new ArrayList<>();
        for (Message record : records) {
            String value = null;
            for (Message row : rows) {
                if (row.keyText().equals(record.keyText()) && row.timestampMs() <= record.timestampMs()) {
                    value = row.valueText();
                }
            }
            joined.add(pair(record, record.valueText(), value));
        }
        return joined;
    }

    private static Message pair(Message later, String left, String right) {
        return Message.of(later.timestampMs(), later.keyText(), Values.combine(left, right));
    }
}
