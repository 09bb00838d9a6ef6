package io.splashdam.connect.internal.file.read;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.splashdam.connect.format.CsvLines;
import io.splashdam.connect.format.RecordFormat;
import io.splashdam.connect.format.RecordFormat.BadFormat;
import io.splashdam.connect.internal.format.TextEncoding;
import io.splashdam.connect.internal.parse.CsvColumns;
import io.splashdam.connect.internal.parse.Keys;
import io.splashdam.connect.internal.parse.StrictText;
import io.splashdam.pipeline.internal.remedy.PipelineRemedies;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Finds the header of a CSV file, and the dialect that the header shows. The header is the first line that has the key, and
 * otherwise the first one that is not blank. No later line counts, so each reader of a growing file finds the same header. Used once.
 */
final class HeaderSearch {
    private static final int MAX_TITLE_LINES = 100;

    /** The beginning of a file of Excel before 2007. */
    private static final byte[] XLS = HexFormat.of().parseHex("d0cf11e0");

    private static final Pattern UTF_16 = Pattern.compile("(\\x00[^\\x00]){2}|([^\\x00]\\x00){2}");

    private final CsvLines declared;
    private final TextEncoding text;
    private final byte[] bytes;
    private final int length;
    private final boolean isWhole;

    /** The shapes of the lines without an empty field, since the last blank line. */
    private final Set<Shape> fullRows = new HashSet<>();

    private String separators;
    private boolean hasTitle;

    /** True after a full row below another line. A file that has one is not waiting for its header. */
    private boolean hasTable;

    private int at;

    /** Says where the header begins, and how it and the rows are read. */
    record Found(int at, char separator, RecordFormat format) {}

    private record Shape(char separator, int columns) {}

    /** Holds a line as one separator divides it. It has no names if its quotes do not fit that separator. */
    private record Candidate(Found found, List<String> names) {}

    /**
     * Creates a search in the beginning of a file.
     *
     * @param isWhole false if more text may follow {@code length}
     */
    HeaderSearch(CsvLines declared, TextEncoding text, byte[] bytes, int from, int length, boolean isWhole) {
        this.declared = declared;
        this.text = text;
        this.bytes = bytes;
        this.at = from;
        this.length = length;
        this.isWhole = isWhole;
        this.separators =
                declared.separator() == ',' ? CsvColumns.USUAL_SEPARATORS : String.valueOf(declared.separator());
    }

    /** Returns the beginning of the line at which the search has failed. */
    int at() {
        return at;
    }

    /**
     * Returns null if the header may still be written.
     *
     * @throws BadFormat with its remedy
     */
    @Nullable
    Found find() throws BadFormat {
        List<Candidate> first = List.of();
        for (int titles = 0; titles <= MAX_TITLE_LINES; ) {
            int end = lineEnd();
            if (end < 0 && !isWhole && !hasTable) {
                return null;
            } else if (at == length || (end < 0 && !isWhole)) {
                break;
            }
            int next = end < 0 ? length : end;
            String line = decode(next);
            if (line.matches("sep=.") && first.isEmpty()) {
                declareSeparator(line.charAt(4));
            } else if (isBlank(line)) {
                fullRows.clear();
            } else {
                List<Candidate> candidates = candidates(line);
                first = first.isEmpty() ? candidates : first;
                Found header = declared.key() == null ? byColumns(candidates) : byKey(candidates, declared.key());
                if (header != null) {
                    return header;
                }
                titles++;
                hasTitle = true;
            }
            at = next;
        }
        return first.isEmpty() ? new Found(at, declared.separator(), declared) : byColumns(first);
    }

    /** Returns the index after the next line end, whatever quotes precede it, or -1. */
    private int lineEnd() {
        int unit = text.unitBytes();
        for (int i = at; i + unit <= length; i += unit) {
            if (text.contentEnd(bytes, i, i + unit) == i) {
                boolean isCrLf = i + 2 * unit <= length && text.contentEnd(bytes, i, i + 2 * unit) == i;
                return i + (isCrLf ? 2 : 1) * unit;
            }
        }
        return -1;
    }

    private byte[] utf8Until(int end) throws BadFormat {
        return text.toUtf8(Arrays.copyOfRange(bytes, at, text.contentEnd(bytes, at, end)));
    }

    private String decode(int end) throws BadFormat {
        if (Arrays.equals(bytes, 0, Math.min(length, XLS.length), XLS, 0, XLS.length)) {
            throw new BadFormat("the file " + Reasons.WORKBOOK);
        }
        String line;
        try {
            line = StrictText.decodeUtf8(utf8Until(end), BadFormat::new);
        } catch (BadFormat e) {
            throw new BadFormat(e.getMessage() + Reasons.CHARSET);
        }
        if (at == 0 && UTF_16.matcher(line).lookingAt()) {
            throw new BadFormat("every second byte is 0; set charset to UTF-16LE or UTF-16BE"
                    + PipelineRemedies.inJava("withCharset"));
        }
        return line;
    }

    /** Spreadsheets use a line such as {@code sep=;} to set the separator, and do not display it. */
    private void declareSeparator(char separator) throws BadFormat {
        if (separator != declared.separator() && (declared.separator() != ',' || separator > '~' || separator == '"')) {
            throw new BadFormat("declares the separator '" + separator + "', not '" + declared.separator()
                    + "'; correct csv.separator" + PipelineRemedies.inJava("the separator of CsvLines"));
        }
        separators = String.valueOf(separator);
    }

    private boolean isBlank(String line) {
        return line.chars().allMatch(c -> Character.isWhitespace(c) || c == '"' || separators.indexOf(c) >= 0);
    }

    private List<Candidate> candidates(String line) {
        List<Candidate> candidates = new ArrayList<>();
        for (int i = 0; i < separators.length(); i++) {
            char separator = separators.charAt(i);
            var plain = new CsvLines(separator, null);
            boolean hasSpaces = new SpacedCsv(plain).fits(line.getBytes(UTF_8));
            CsvLines own = withSeparator(separator);
            candidates.add(new Candidate(
                    new Found(at, separator, hasSpaces ? new SpacedCsv(own) : own),
                    names(hasSpaces ? new SpacedCsv(plain) : plain)));
        }
        return candidates;
    }

    private CsvLines withSeparator(char separator) {
        return new CsvLines(
                separator,
                declared.key(),
                declared.skippedLines(),
                declared.names(),
                declared.nullTexts(),
                declared.hasNullPadding(),
                declared.locale(),
                declared.localeColumns(),
                declared.escapesFormulas());
    }

    private List<String> names(RecordFormat dialect) {
        int end = text.end(dialect, bytes, at, length);
        try {
            return end < 0 && !isWhole ? List.of() : dialect.columns(utf8Until(end < 0 ? length : end));
        } catch (BadFormat e) {
            return List.of();
        }
    }

    /** A line below a full row of its width is a row too, even if one of its values is the name of the key. */
    private @Nullable Found byKey(List<Candidate> candidates, String key) throws BadFormat {
        for (Candidate candidate : candidates) {
            List<String> names = candidate.names();
            var shape = new Shape(candidate.found().separator(), names.size());
            if (!fullRows.contains(shape) && Keys.columnOf(key, names, BadFormat::new) >= 0) {
                return candidate.found();
            }
            if (names.size() > 1 && names.stream().noneMatch(name -> name.matches("column_\\d+"))) {
                fullRows.add(shape);
                hasTable |= hasTitle;
            }
        }
        return null;
    }

    /** Takes the declared separator if it divides the line, and otherwise the only other one that does. */
    private Found byColumns(List<Candidate> candidates) throws BadFormat {
        Found usual = candidates.getFirst().found();
        List<Found> dividing = candidates.stream()
                .filter(candidate -> candidate.names().size() > 1)
                .map(Candidate::found)
                .toList();
        if (dividing.isEmpty() || dividing.contains(usual)) {
            return usual;
        }
        if (dividing.size() > 1) {
            at = usual.at();
            throw new BadFormat("has several characters that may separate its columns; set csv.separator"
                    + PipelineRemedies.inJava("the separator of CsvLines"));
        }
        return dividing.getFirst();
    }
}
