package io.splashdam.connect.internal.http.source;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.splashdam.connect.internal.format.AddedFields;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Turns the chosen headers of a request into fields of its records. Immutable.
 *
 * @param headerOfField the name of the header for each field
 */
public record KeptHeaders(Map<String, String> headerOfField) {
    public static final KeptHeaders NONE = new KeptHeaders(Map.of());

    /** The token of RFC 9110. */
    private static final Pattern NAME = Pattern.compile("[\\w!#$%&'*+.^`|~-]+");

    private static final Pattern ESCAPE = Pattern.compile("%(\\p{XDigit}{2})");
    private static final String CLOUD_EVENTS = "ce-";

    /** See {@code HttpSource.withHeader}. */
    public KeptHeaders with(String header, String field) {
        String setting = "header." + header + "=" + field;
        if (!NAME.matcher(header).matches() || field.isBlank()) {
            throw new IllegalArgumentException(
                    setting + ": expected the names of a header and of a field, such as header.X-GitHub-Event=event");
        }
        if (header.equalsIgnoreCase("Authorization")) {
            throw new IllegalArgumentException(setting + ": this would write secrets to the topic; remove the setting");
        }
        if (headerOfField.containsKey(field)) {
            throw new IllegalArgumentException(setting + ": this field already has the header "
                    + headerOfField.get(field) + "; choose another name");
        }
        Map<String, String> all = new LinkedHashMap<>(headerOfField);
        all.put(field, header);
        return new KeptHeaders(all);
    }

    /** Returns a field for each chosen header that a request has. */
    AddedFields fieldsOf(Function<String, @Nullable String> headers) {
        Map<String, String> fields = new LinkedHashMap<>();
        headerOfField.forEach((field, header) -> {
            String value = headers.apply(header);
            if (value != null) {
                boolean isEncoded = header.regionMatches(true, 0, CLOUD_EVENTS, 0, CLOUD_EVENTS.length());
                fields.put(field, asUtf8(isEncoded ? percentDecoded(value) : value));
            }
        });
        return new AddedFields(fields);
    }

    /** The HTTP binding of CloudEvents requires this encoding. A single percent sign stays, because some senders do not encode. */
    private static String percentDecoded(String value) {
        return ESCAPE.matcher(value)
                .replaceAll(escape ->
                        Matcher.quoteReplacement(Character.toString(HexFormat.fromHexDigits(escape.group(1)))));
    }

    /** The server gives one character for each byte. Bytes that are not UTF-8 stay Latin-1. */
    private static String asUtf8(String value) {
        String text = new String(value.getBytes(ISO_8859_1), UTF_8);
        return text.contains("\uFFFD") ? value : text;
    }
}
