package io.splashdam.pipeline.internal.migration;

import io.splashdam.pipeline.internal.pause.SkipLog;
import io.splashdam.streams.engine.log.LogClient;
import io.splashdam.streams.engine.operator.FailedRecord;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * Converts the entries of {@code ID-splashdam-provenance}, and writes nothing. Immutable.
 *
 * <pre>
 *   source NAME, application ID, sink NAME   the provenance of a part
 *   replace/sink NAME                        the fingerprint of a sink that has to replace its target
 *   skip/PART/TOPIC_ID/RECORD                the time at which a user has allowed to skip the record
 * </pre>
 */
record FormerProvenance(Map<String, String> entries) {
    private static final String REPLACE = "replace/";
    private static final String SKIP = "skip/";

    private static final String ACCEPTED = """
            {"cause":"ACCEPTED","text":"an edit has been accepted","loss":"","since":""}""";

    private static final Pattern IN_TOPIC = Pattern.compile("topic (\\S+), partition (\\d+), offset (\\d+)(?:, (.*))?");

    private static final Pattern BETWEEN_OPERATORS =
            Pattern.compile("the input of (\\S+)( .*) \\(checksum (\\p{XDigit}{1,8})\\)", Pattern.DOTALL);

    /** Returns the number of parts, also of removed ones, that have a topic in their list {@code writes} or {@code shared}. */
    long count(String list, String topic) {
        return entries.entrySet().stream()
                .filter(entry ->
                        !entry.getKey().startsWith(REPLACE) && !entry.getKey().startsWith(SKIP))
                .flatMap(entry -> Json.parse(entry.getValue()).path(list).valueStream())
                .filter(each -> each.asString("").equals(topic))
                .count();
    }

    /**
     * @param incomparable the keys of the connectors whose fingerprints have changed with the upgrade
     * @param accepted the keys of the sources whose earlier edits count as accepted
     */
    Map<String, String> records(SkipLog skips, Set<String> incomparable, Set<String> accepted) {
        Map<String, String> converted = new HashMap<>();
        entries.forEach((key, value) -> {
            if (key.startsWith(REPLACE)) {
                converted.put("replacement/" + key.substring(REPLACE.length()), Json.of(Map.of("fingerprint", value)));
            } else if (key.startsWith(SKIP)) {
                String[] parts = key.split("/", 4);
                String skip = Json.of(Map.of("part", parts[1], "error", parts[3] + " was skipped at " + value));
                skipped(parts[2], parts[3], skips.logClient())
                        .ifPresent(record -> converted.put(SKIP + skips.name(parts[1], record), skip));
            } else {
                ObjectNode part = convert(key, Json.parse(value));
                if (accepted.contains(key)) {
                    part.withArrayProperty("reasons").add(Json.parse(ACCEPTED));
                }
                converted.put("provenance/" + key, (incomparable.contains(key) ? unknown(part) : part).toString());
            }
        });
        return converted;
    }

    /** Changes the provenance of a part, and returns it. The code of applications is hashed in another way now. */
    static ObjectNode convert(String key, ObjectNode part) {
        for (JsonNode reason : part.path("reasons")) {
            String cause = reason.path("cause").asString("");
            boolean isStale = cause.equals("RESET")
                    || (cause.equals("CHANGED")
                            && !reason.path("text").asString("").endsWith("settings have changed"));
            ((ObjectNode) reason).put("cause", isStale ? "STALE" : cause).put("since", "");
        }
        boolean isIncomparable = key.startsWith("application ")
                || part.path("fingerprint").asString("").equals("reset");
        return isIncomparable ? unknown(part) : part;
    }

    private static ObjectNode unknown(ObjectNode part) {
        return part.put("fingerprint", "");
    }

    /** Returns nothing if the topic of the record has been deleted or created again. */
    private static Optional<FailedRecord> skipped(String topicId, String text, LogClient logClient) {
        Matcher position = IN_TOPIC.matcher(text);
        if (position.matches()) {
            String topic = position.group(1);
            String detail = position.group(4) == null ? "" : position.group(4);
            return Optional.of(new FailedRecord(
                            topic, Integer.parseInt(position.group(2)), Long.parseLong(position.group(3)), detail))
                    .filter(any -> logClient.partitionCount(topic) > 0
                            && logClient.topicId(topic).equals(topicId));
        }
        Matcher between = BETWEEN_OPERATORS.matcher(text);
        if (!between.matches()) {
            return Optional.of(new FailedRecord("", -1, -1, text));
        }
        // The name of the operator has moved into the checksum.
        int checksum = 31 * between.group(1).hashCode() + Integer.parseUnsignedInt(between.group(3), 16);
        String detail = "a record" + between.group(2) + " (checksum " + Integer.toHexString(checksum) + ")";
        return Optional.of(new FailedRecord("", -1, -1, detail));
    }
}
