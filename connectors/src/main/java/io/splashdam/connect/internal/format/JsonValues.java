package io.splashdam.connect.internal.format;

import io.splashdam.connect.format.JsonLines;
import io.splashdam.connect.format.RecordFormat.BadFormat;
import io.splashdam.connect.format.RecordFormat.Parsed;
import io.splashdam.connect.internal.parse.JsonKeys;
import io.splashdam.connect.internal.parse.JsonText;
import io.splashdam.connect.internal.parse.JsonTokens;
import io.splashdam.connect.internal.parse.StrictText;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.TokenStreamLocation;
import tools.jackson.core.exc.StreamReadException;

/**
 * Divides a text into JSON values: one value, the elements of an array, or values that follow each other, usually on lines.
 * A value loses only the whitespace between its tokens. Pure.
 *
 * @param key the field that becomes the key, as in {@link JsonLines}; null for no key
 * @param added the fields that each value gets. The key may be one of them
 */
public record JsonValues(@Nullable String key, AddedFields added) {
    private static final String BYTE_ORDER_MARK = "\uFEFF";

    /**
     * Returns the records of a text in UTF-8.
     *
     * @param maxRecords the number of records after which the rest of the text is ignored
     * @throws BadFormat with the place and the reason
     */
    public List<Parsed> parse(byte[] bytes, int maxRecords) throws BadFormat {
        String decoded = StrictText.decodeUtf8(bytes, BadFormat::new);
        String text = decoded.startsWith(BYTE_ORDER_MARK) ? decoded.substring(1) : decoded;
        if (text.isBlank()) {
            throw new BadFormat("expected JSON, but found nothing");
        }
        List<Parsed> records = new ArrayList<>();
        try (JsonParser parser = JsonTokens.parserOf(text)) {
            while (records.size() < maxRecords && nextRecord(parser)) {
                records.add(recordAt(parser, text, records.size() + 1));
            }
            return records;
        } catch (StreamReadException e) {
            TokenStreamLocation place = e.getLocation();
            throw new BadFormat("not JSON, line " + place.getLineNr() + " column " + place.getColumnNr() + ": "
                    + e.getOriginalMessage().lines().findFirst().orElse(""));
        } catch (JacksonException e) {
            throw new BadFormat("record " + (records.size() + 1) + " exceeds a limit of the JSON parser: "
                    + String.valueOf(e.getMessage()).lines().findFirst().orElse(""));
        }
    }

    /** Moves to the first token of the next record, past the brackets of an outermost array. Returns false at the end. */
    private static boolean nextRecord(JsonParser parser) {
        while (true) {
            boolean isOutermost = parser.streamReadContext().inRoot();
            JsonToken token = parser.nextToken();
            boolean isBracket = token == (isOutermost ? JsonToken.START_ARRAY : JsonToken.END_ARRAY);
            if (!isBracket) {
                return token != null;
            }
        }
    }

    private Parsed recordAt(JsonParser parser, String text, int number) throws BadFormat {
        int from = (int) parser.currentTokenLocation().getCharOffset();
        byte[] found = null;
        if (parser.hasToken(JsonToken.START_OBJECT)) {
            found = JsonKeys.find(parser, text, key, BadFormat::new);
        } else {
            parser.skipChildren().finishToken();
        }
        String value = text.substring(from, (int) parser.currentLocation().getCharOffset());
        if (!added.isEmpty()) {
            value = added.addTo(value);
            found = keyOf(value);
        }
        if (key != null && found == null) {
            throw new BadFormat("record " + number + " has no field " + key + ", which is configured as the key");
        }
        return new Parsed(found, JsonText.compact(value.getBytes(StandardCharsets.UTF_8)));
    }

    private byte @Nullable [] keyOf(String object) throws BadFormat {
        try (JsonParser parser = JsonTokens.parserOf(object)) {
            parser.nextToken();
            return JsonKeys.find(parser, object, key, BadFormat::new);
        }
    }
}
