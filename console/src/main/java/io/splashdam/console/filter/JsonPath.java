package io.splashdam.console.filter;

import java.util.List;
import java.util.function.IntConsumer;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.core.ObjectReadContext;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.json.JsonFactory;

/** Selects values within valid JSON. An array without an index stands for each of its elements. */
final class JsonPath {
    /** Protects the stack. A deeper value does not count as JSON. */
    private static final int MAX_DEPTH = 200;

    private static final JsonFactory JSON = JsonFactory.builder()
            .disable(JsonFactory.Feature.CHARSET_DETECTION)
            .streamReadConstraints(
                    StreamReadConstraints.builder().maxNestingDepth(MAX_DEPTH).build())
            .build();

    /** Selects the fields with a name or, if {@code name} is null, an element of an array. */
    record Step(@Nullable String name, int index) {
        static Step field(String name) {
            return new Step(name, -1);
        }
    }

    private final List<Step> steps;
    private final IntConsumer onScan;

    JsonPath(List<Step> steps, IntConsumer onScan) {
        this.steps = steps;
        this.onScan = onScan;
    }

    /** Returns true if the bytes are exactly one value of JSON. */
    static boolean isJson(byte[] bytes, int from, int to) {
        try (JsonParser in = JSON.createParser(ObjectReadContext.empty(), bytes, from, to - from)) {
            return in.nextToken() != null && in.skipChildren().nextToken() == null;
        } catch (JacksonException e) {
            return false;
        }
    }

    /** Tests the bytes of each selected value, until one is accepted. */
    boolean anyMatch(byte[] bytes, int from, int to, BytesPredicate predicate) {
        onScan.accept(to - from);
        try (JsonParser in = JSON.createParser(ObjectReadContext.empty(), bytes, from, to - from)) {
            in.nextToken();
            return inValue(in, 0, (start, end) -> predicate.test(bytes, from + start, from + end));
        } catch (JacksonException e) {
            // Jackson has further limits for a text that it does not skip.
            return false;
        }
    }

    /** Tests the value between two positions, which count from the start of the JSON. */
    private interface Selection {
        boolean accepts(int start, int end);
    }

    /** Leaves the parser at the last token of the value, unless the result is true. */
    private boolean inValue(JsonParser in, int step, Selection selection) {
        if (step == steps.size()) {
            return isAccepted(in, selection);
        }
        if (in.hasToken(JsonToken.START_ARRAY)) {
            return inArray(in, step, selection);
        }
        return in.hasToken(JsonToken.START_OBJECT) && inObject(in, step, selection);
    }

    private boolean isAccepted(JsonParser in, Selection selection) {
        int start = (int) in.currentTokenLocation().getByteOffset();
        if (in.hasToken(JsonToken.START_ARRAY) && inArray(in, steps.size(), selection)) {
            return true;
        }
        in.skipChildren().finishToken();
        int end = (int) in.currentLocation().getByteOffset();
        onScan.accept(end - start);
        return selection.accepts(start, end);
    }

    private boolean inArray(JsonParser in, int step, Selection selection) {
        int wanted = step < steps.size() ? steps.get(step).index() : -1;
        for (int index = 0; in.nextToken() != JsonToken.END_ARRAY; index++) {
            if ((wanted < 0 || index == wanted) && inValue(in, wanted < 0 ? step : step + 1, selection)) {
                return true;
            }
            in.skipChildren();
        }
        return false;
    }

    private boolean inObject(JsonParser in, int step, Selection selection) {
        for (String name = in.nextName(); name != null; name = in.nextName()) {
            in.nextToken();
            if (name.equals(steps.get(step).name()) && inValue(in, step + 1, selection)) {
                return true;
            }
            in.skipChildren();
        }
        return false;
    }
}
