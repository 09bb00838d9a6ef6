package io.splashdam.shell;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import org.apache.kafka.common.TopicPartition;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;

/**
 * Reads the JSON files of Kafka's tools, which have the form {@code {"version": 1, "partitions": [{"topic": "t", "partition":
 * 0, …}]}}. All methods throw a {@link CommandFailure} if the file is missing or invalid.
 *
 * @param example a valid document, for error messages
 */
public record PartitionsFile(Path file, String example) {
    /** Returns the elements of the array {@code partitions}, sorted by partition. */
    public Map<TopicPartition, JsonNode> partitions() {
        Map<TopicPartition, JsonNode> entries = new TreeMap<>(TopicOffsets.BY_NAME);
        for (JsonNode entry : array("partitions")) {
            if (!entry.path("topic").isString() || !entry.path("partition").isInt()) {
                throw invalid("topic or partition is missing in " + entry);
            }
            var partition = new TopicPartition(
                    entry.path("topic").asString(""), entry.path("partition").asInt(0));
            if (entries.put(partition, entry) != null) {
                throw CommandFailure.usage(file + " contains " + partition + " twice", "remove one of the entries");
            }
        }
        return entries;
    }

    /** Returns an array at the top level of the document. */
    public JsonNode array(String name) {
        JsonNode root = read();
        if (root.path("version").asInt(1) != 1) {
            throw CommandFailure.usage(file + " has the unknown version " + root.path("version"), "expected version 1");
        }
        if (!root.path(name).isArray()) {
            throw CommandFailure.usage(file + " has no array named " + name, "write " + example);
        }
        return root.path(name);
    }

    /** Returns the failure for an invalid element. */
    public CommandFailure invalid(String problem) {
        return CommandFailure.usage(file + ": " + problem, "write " + example);
    }

    private JsonNode read() {
        try {
            return Json.read(Files.readString(file));
        } catch (JacksonException e) {
            throw CommandFailure.usage(
                    file + " is not valid JSON (" + e.getOriginalMessage() + ")", "write " + example);
        } catch (IOException e) {
            throw CommandFailure.unreadable(file, e, "check the path");
        }
    }
}
