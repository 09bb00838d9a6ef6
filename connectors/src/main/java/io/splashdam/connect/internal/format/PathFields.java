package io.splashdam.connect.internal.format;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.splashdam.connect.format.FileFormat;
import io.splashdam.connect.format.RecordFormat.BadFormat;
import io.splashdam.connect.format.RecordFormat.Parsed;
import io.splashdam.connect.format.TextLines;
import io.splashdam.connect.internal.parse.JsonTokens;
import io.splashdam.connect.internal.parse.Keys;
import io.splashdam.pipeline.internal.remedy.PipelineRemedies;
import io.splashdam.pipeline.internal.row.PlainObject;
import io.splashdam.streams.serde.FieldNames;
import java.math.BigDecimal;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;

/** Adds the fields that the path of a file gives to its records, such as {@code region} for {@code region=north/a.csv}. Immutable. */
public final class PathFields {
    /** Leaves records as they are. */
    public static final PathFields NONE = new PathFields(Map.of(), new TextLines(false));

    /** Hive, Spark, pandas and DuckDB write this for null. */
    private static final String NULL = "__HIVE_DEFAULT_PARTITION__";

    private static final Pattern ESCAPES = Pattern.compile("(?:%\\p{XDigit}{2})+");

    private static final Pattern NUMBER = Pattern.compile("[+-]?\\d{1,40}(\\.\\d{1,40})?");
    private static final Pattern TIME = Pattern.compile("(\\d{4}-\\d\\d-\\d\\d)[T ](\\d\\d:.*?)(\\.0+)?");

    private final Map<String, String> texts;
    private final FileFormat format;

    /** The field of the path that gives the key. */
    private final @Nullable String keyName;

    private final List<byte[]> names;

    /** The end of an object that has other fields, and none of these. */
    private final byte[] ending;

    /** Creates the fields of one file of a format. */
    public PathFields(Map<String, String> texts, FileFormat format) {
        String keyField = format.key();
        this.texts = new LinkedHashMap<>(texts);
        this.keyName = keyField == null
                ? null
                : texts.keySet().stream()
                        .filter(name -> FieldNames.simplify(name).equals(FieldNames.simplify(keyField)))
                        .findFirst()
                        .orElse(null);
        this.format = keyName == null ? format : format.withKey(null);
        this.names = texts.keySet().stream().map(name -> name.getBytes(UTF_8)).toList();
        this.ending = (fieldsBesides(Map.of(), ",") + '}').getBytes(UTF_8);
    }

    /** Returns the decoded text of each field in the names of folders. Of two folders with the same field, the inner one counts. */
    public static Map<String, String> inFolders(List<String> folders) {
        Map<String, String> texts = new LinkedHashMap<>();
        for (String folder : folders) {
            int equals = folder.indexOf('=');
            if (equals > 0) {
                texts.put(decode(folder.substring(0, equals)), decode(folder.substring(equals + 1)));
            }
        }
        return texts;
    }

    private static String decode(String name) {
        return ESCAPES.matcher(name)
                .replaceAll(escapes -> Matcher.quoteReplacement(
                        new String(HexFormat.of().withPrefix("%").parseHex(escapes.group()), UTF_8)));
    }

    /** Returns true if records stay as they are. */
    public boolean isEmpty() {
        return texts.isEmpty();
    }

    /** Returns the format of the content of the file. It has no key if the path gives the key. */
    public FileFormat format() {
        return format;
    }

    /**
     * Returns a record with these fields after its own. Its value must be a JSON object, unless there are no fields.
     *
     * @throws BadFormat if the record has one of the fields with another value
     */
    public Parsed addTo(Parsed record) throws BadFormat {
        if (texts.isEmpty()) {
            return record;
        }
        byte[] value = record.value();
        if (hasOnlyOtherFields(value)) {
            byte[] longer = Arrays.copyOf(value, value.length - 1 + ending.length);
            System.arraycopy(ending, 0, longer, value.length - 1, ending.length);
            return new Parsed(keyOf(record, Map.of()), longer);
        }
        String object = new String(value, UTF_8).strip();
        Map<String, String> own = ownIn(object);
        String comma = object.substring(1).stripLeading().equals("}") ? "" : ",";
        String json = object.substring(0, object.length() - 1) + fieldsBesides(own, comma) + '}';
        return new Parsed(keyOf(record, own), json.getBytes(UTF_8));
    }

    /** Returns true for a plain object that has fields, but none of these. */
    private boolean hasOnlyOtherFields(byte[] value) {
        var object = new PlainObject();
        boolean hasOnlyOthers = object.read(value) && object.count() > 0;
        for (byte[] name : names) {
            for (int field = 0; hasOnlyOthers && field < object.count(); field++) {
                hasOnlyOthers = !object.hasName(field, name);
            }
        }
        return hasOnlyOthers;
    }

    private String fieldsBesides(Map<String, String> own, String firstComma) {
        var json = new StringBuilder();
        texts.forEach((name, text) -> {
            if (!own.containsKey(name)) {
                json.append(json.isEmpty() ? firstComma : ",")
                        .append(quoted(name))
                        .append(':');
                json.append(text.equals(NULL) ? "null" : quoted(text));
            }
        });
        return json.toString();
    }

    /** The row spells the key as other files do, while its folder may have leading zeros. */
    private byte @Nullable [] keyOf(Parsed record, Map<String, String> own) {
        String key = keyName == null ? null : own.getOrDefault(keyName, texts.getOrDefault(keyName, NULL));
        return key == null ? record.key() : (key.equals(NULL) ? "" : Keys.ofUnquoted(key)).getBytes(UTF_8);
    }

    /** Returns the texts of the fields that the record has too. */
    private Map<String, String> ownIn(String object) throws BadFormat {
        Map<String, String> own = new LinkedHashMap<>();
        try (JsonParser parser = JsonTokens.parserOf(object)) {
            parser.nextToken();
            while (parser.nextValue() != JsonToken.END_OBJECT) {
                String text = texts.get(parser.currentName());
                if (text != null) {
                    own.put(parser.currentName(), parser.hasToken(JsonToken.VALUE_NULL) ? NULL : parser.getString());
                }
                if (text != null && !valueOf(text).equals(valueOf(own.getOrDefault(parser.currentName(), NULL)))) {
                    throw new BadFormat(
                            "has " + parser.currentName() + "=" + parser.getString() + ", but its path gives " + text
                                    + "; set hive.partitioning=false, or another filename.field"
                                    + PipelineRemedies.inJava("withHivePartitioning, withFileNameField"));
                }
                parser.skipChildren();
            }
            return own;
        } catch (JacksonException e) {
            throw new BadFormat("exceeds a limit of the JSON parser: " + e.getMessage());
        }
    }

    /** Returns equal objects for {@code 03} and {@code 3}, for {@code True} and {@code true}, and for the forms of a time. */
    private static Object valueOf(String text) {
        if (NUMBER.matcher(text).matches()) {
            return new BigDecimal(text).stripTrailingZeros();
        }
        if (text.equalsIgnoreCase("true") || text.equalsIgnoreCase("false")) {
            return Boolean.valueOf(text);
        }
        Matcher time = TIME.matcher(text);
        return time.matches() ? time.group(1) + 'T' + time.group(2) : text;
    }

    private static String quoted(String text) {
        return new JsonValue(JsonToken.VALUE_STRING, text).json();
    }
}
