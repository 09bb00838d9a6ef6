package io.splashdam.app.guide;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.splashdam.streams.Topology;
import io.splashdam.streams.TopologyTestDriver;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.common.serialization.Serde;
import org.apache.kafka.common.serialization.Serdes;
import org.jspecify.annotations.Nullable;

/** Runs a topology on lines such as {@code 12:00 clicks ann: /home → counts ann: 1}. */
final class Records {
    private static final Pattern INPUT =
            Pattern.compile("(?:(?<time>\\d\\S+) +)?(?:clock|(?<topic>\\S+) +(?<key>.+?): +(?<value>.*))");
    private static final Instant NOON = Instant.parse("2026-01-01T12:00:00Z");
    private static final Serde<byte[]> BYTES = Serdes.ByteArray();

    private Records() {}

    /** Returns the lines with the actual results behind their arrows. */
    static String run(Topology topology, String lines) {
        List<String> inputs = lines.lines()
                .map(line -> line.replaceAll("→.*", "").strip())
                .filter(line -> !line.isEmpty())
                .toList();
        int width = 3 + inputs.stream().mapToInt(String::length).max().orElse(0);
        var actual = new StringBuilder();
        try (var driver = new TopologyTestDriver(topology, NOON)) {
            for (String input : inputs) {
                pipe(driver, input);
                String results = String.join("\n" + " ".repeat(width), results(driver));
                actual.append((input + " ".repeat(width - input.length()) + results).strip())
                        .append('\n');
            }
        }
        return actual.toString();
    }

    private static void pipe(TopologyTestDriver driver, String line) {
        Matcher input = INPUT.matcher(line);
        if (!input.matches()) {
            throw new IllegalArgumentException("Expected [TIME] TOPIC KEY: VALUE, but found " + line);
        }
        long timeMs = input.group("time") == null
                ? driver.nowMs()
                : instant(input.group("time")).toEpochMilli();
        driver.advanceWallClockTime(Duration.ofMillis(Math.max(0, timeMs - driver.nowMs())));
        if (input.group("topic") != null) {
            driver.createInputTopic(input.group("topic"), BYTES, BYTES)
                    .pipeInput(bytes(input.group("key")), bytes(input.group("value")), timeMs);
        }
    }

    private static Instant instant(String time) {
        return time.endsWith("Z")
                ? Instant.parse(time)
                : NOON.atZone(ZoneOffset.UTC).with(LocalTime.parse(time)).toInstant();
    }

    private static byte @Nullable [] bytes(String text) {
        if (text.matches("-?\\d+")) {
            return ByteBuffer.allocate(Long.BYTES).putLong(Long.parseLong(text)).array();
        }
        return text.equals("null") ? null : text.getBytes(UTF_8);
    }

    private static List<String> results(TopologyTestDriver driver) {
        List<String> results = new ArrayList<>();
        for (String topic : new TreeSet<>(driver.producedTopicNames())) {
            // Internal topics begin with the id of the driver's application.
            if (!topic.startsWith("test-")) {
                driver.createOutputTopic(topic, BYTES, BYTES)
                        .readKeyValuesToList()
                        .forEach(each -> results.add("→ " + topic + " " + text(each.key) + ": " + text(each.value)));
            }
        }
        return results;
    }

    /** Recognizes integers and the times of windowed keys by their first byte, which text does not contain. */
    private static String text(byte @Nullable [] bytes) {
        if (bytes == null) {
            return "null";
        }
        int end = 0;
        while (end < bytes.length && bytes[end] != 0 && bytes[end] != -1) {
            end++;
        }
        if (end == 0 && bytes.length > 0) {
            return new BigInteger(bytes).toString();
        }
        List<String> times = new ArrayList<>();
        for (int at = bytes.length - Long.BYTES; at >= end; at -= Long.BYTES) {
            times.add(LocalTime.ofInstant(
                            Instant.ofEpochMilli(ByteBuffer.wrap(bytes).getLong(at)), ZoneOffset.UTC)
                    .toString());
        }
        return new String(bytes, 0, end, UTF_8) + (times.isEmpty() ? "" : "@" + String.join("-", times));
    }
}
