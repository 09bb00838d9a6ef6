package io.splashdam.connect.format;

import io.splashdam.connect.internal.parse.JsonElements;
import io.splashdam.connect.internal.parse.JsonKeys;
import io.splashdam.connect.internal.parse.JsonText;
import io.splashdam.connect.internal.parse.JsonTokens;
import io.splashdam.connect.internal.parse.Keys;
import io.splashdam.connect.internal.parse.PlainJson;
import io.splashdam.connect.internal.parse.StrictText;
import io.splashdam.streams.engine.values.JsonFactories;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.exc.StreamReadException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.json.JsonMapper;

/**
 * Reads lines that each contain a JSON object. The value of a record is the unchanged line; blank lines are skipped.
 * These usual deviations are accepted, and are removed from the value:
 *
 * <ul>
 *   <li>The objects may be the elements of an array, and may be indented. An object with several lines loses its whitespace.
 *   <li>The objects of a file may follow each other without line ends.
 *   <li>{@code NaN}, {@code Infinity} and {@code -Infinity} may lack their quotes, as in the JSON of DuckDB and Python.
 * </ul>
 *
 * @param key the field that becomes the key, or a path such as {@code repository.id}; null for no key. The names in a path
 *     may contain dots. A string gives its text, and any other value its JSON without whitespace, such as {@code 1.10} or
 *     {@code {"$oid":"a1"}}
 */
public record JsonLines(@Nullable String key) implements RecordFormat {
    private static final ObjectMapper JSON = JsonMapper.builder(
                    JsonFactories.builder().build())
            .configureForJackson2()
            .build();

    /** Also matches strings, so that their content is skipped. */
    private static final Pattern NON_FINITE = Pattern.compile("\"(?:[^\"\\\\]++|\\\\.)*+\"?|(NaN|-?Infinity)");

    @Override
    public JsonLines withKey(@Nullable String field) {
        return new JsonLines(field);
    }

    @Override
    public int end(byte[] bytes, int from, int to) {
        return JsonElements.end(bytes, from, to);
    }

    @Override
    public @Nullable Parsed parse(byte[] record, List<String> columns) throws BadFormat {
        var plain = new PlainJson(key);
        return plain.read(record, 0, record.length) ? new Parsed(plain.key(), record) : parseAny(record);
    }

    @Nullable
    Parsed parseAny(byte[] record) throws BadFormat {
        String line = StrictText.decodeUtf8(record, BadFormat::new);
        String text = quoteNonFinite(blankOutArray(line));
        if (text.isBlank()) {
            return null;
        }
        try (JsonParser parser = JSON.createParser(text.toCharArray())) {
            if (parser.nextToken() != JsonToken.START_OBJECT) {
                JsonNode other = JSON.readTree(text);
                throw new BadFormat("expected a JSON object, but found " + other.getNodeType());
            }
            byte[] found = JsonKeys.find(parser, text, key, BadFormat::new);
            if (text.startsWith(",", (int) parser.currentLocation().getCharOffset())) {
                throw new BadFormat("has several values; write each object on its own line, or put them into an array");
            }
            if (parser.nextToken() != null) {
                throw new StreamReadException(parser, "expected the end of the line after the object");
            }
            if (key != null && found == null) {
                found = keyInOtherSpelling(text, key);
            }
            byte[] value = text.equals(line) ? record : text.strip().getBytes(StandardCharsets.UTF_8);
            return new Parsed(found, text.indexOf('\n') < 0 ? value : JsonText.compact(value));
        } catch (StreamReadException e) {
            int row = e.getLocation().getLineNr();
            throw new BadFormat(
                    "not JSON, " + (row > 1 ? "line " + row + " of the object, " : "") + "column "
                            + e.getLocation().getColumnNr() + ": "
                            + e.getOriginalMessage().lines().findFirst().orElse(""),
                    JsonElements.isUnclosed(record));
        } catch (JacksonException e) {
            throw new BadFormat("exceeds a limit of the JSON parser: " + e.getMessage());
        }
    }

    private static byte[] keyInOtherSpelling(String object, String key) throws BadFormat {
        List<String> names = JsonTokens.namesOf(object);
        int index = Keys.columnOf(key, names, BadFormat::new);
        try (JsonParser parser = JsonTokens.parserOf(object)) {
            parser.nextToken();
            byte[] found = index < 0 ? null : JsonKeys.find(parser, object, names.get(index), BadFormat::new);
            if (found == null) {
                throw new BadFormat("has no field " + key + ", which is configured as the key");
            }
            return found;
        }
    }

    /** Replaces the brackets and the comma of an array around an object by spaces, which keeps the columns of errors. */
    private static String blankOutArray(String line) {
        int from = line.indexOf('{');
        int to = line.lastIndexOf('}') + 1;
        if (from == 0 && to == line.length()) {
            return line;
        }
        if (from < 0 || to <= from) {
            return List.of("[", "]", "[]", ",").contains(line.strip()) ? "" : line;
        }
        String before = line.substring(0, from).strip();
        String after = line.substring(to).strip();
        boolean isElement =
                List.of("", "[", ",").contains(before) && List.of("", ",", "]").contains(after);
        return isElement && !(before + after).isEmpty() ? " ".repeat(from) + line.substring(from, to) : line;
    }

    private static String quoteNonFinite(String line) {
        if (!line.contains("NaN") && !line.contains("Infinity")) {
            return line;
        }
        return NON_FINITE.matcher(line).replaceAll(match -> match.group(1) == null ? "$0" : "\"$1\"");
    }
}
