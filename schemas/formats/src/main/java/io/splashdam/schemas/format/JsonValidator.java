package io.splashdam.schemas.format;

import com.networknt.schema.Error;
import com.networknt.schema.ExecutionConfig;
import com.networknt.schema.ExecutionContext;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaLocation;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SchemaRegistryConfig;
import com.networknt.schema.SpecificationVersion;
import com.networknt.schema.path.NodePath;
import com.networknt.schema.regex.RegularExpression;
import java.util.Collections;
import java.util.Comparator;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import org.apache.kafka.common.errors.SerializationException;
import tools.jackson.databind.JsonNode;

/** Runs networknt's validator within a limit on its work. This class is thread-safe. */
final class JsonValidator {
    private static final int MAX_NESTED_SCHEMAS = 5 * Json.MAX_DEPTH;
    private static final int STEPS_PER_ERROR = 10;
    private static final Map<SpecificationVersion, JsonValidator> OF_DRAFTS = new ConcurrentHashMap<>();

    /** The limit of the current validation. The library does not pass its context to regular expressions. */
    private static final ScopedValue<Steps> STEPS = ScopedValue.newInstance();

    private final Schema schema;
    private final ExecutionConfig config;

    private JsonValidator(Schema schema, boolean checksFormats) {
        this.schema = schema;
        this.config = ExecutionConfig.builder()
                .locale(Locale.ROOT)
                .formatAssertionsEnabled(checksFormats)
                .build();
    }

    /** Returns the validator for the result of {@link JsonSchemaBundler}, which refers to no other document. */
    static JsonValidator ofBundle(JsonNode bundle) {
        return new JsonValidator(registry(SpecificationVersion.DRAFT_2020_12).getSchema(bundle), true);
    }

    /** Returns the validator for schemas. The library's jar contains the schemas of all drafts. */
    static JsonValidator ofDraft(SpecificationVersion draft) {
        return OF_DRAFTS.computeIfAbsent(
                draft,
                any -> new JsonValidator(registry(draft).getSchema(SchemaLocation.of(draft.getDialectId())), false));
    }

    private static SchemaRegistry registry(SpecificationVersion draft) {
        // Preloading would follow all references by recursion.
        SchemaRegistryConfig config = SchemaRegistryConfig.builder()
                .preloadSchema(false)
                .regularExpressionFactory(JsonValidator::expression)
                .build();
        return SchemaRegistry.withDefaultDialect(draft, builder -> builder.schemaRegistryConfig(config));
    }

    private static RegularExpression expression(String regex) {
        Pattern pattern = EcmaPattern.compile(regex);
        return value -> pattern.matcher(new CountedText(value, STEPS.get())).find();
    }

    void validate(JsonNode document) {
        Context context = new Context(config, new Steps(size(document)));
        try {
            ScopedValue.where(STEPS, context.steps).run(() -> schema.validate(context, document));
        } catch (Steps.Exhausted | StackOverflowError e) {
            // The JDK matches a repeated group by recursion, which cannot be limited otherwise.
            throw new SerializationException("The schema has too many alternatives or levels for this value.");
        }
        if (!context.getErrors().isEmpty()) {
            // Of the errors in several alternatives, the deepest one belongs to the most similar alternative.
            Error error = Collections.max(
                    context.getErrors(),
                    Comparator.comparingInt(each -> each.getInstanceLocation().getNameCount()));
            throw path(error.getInstanceLocation()).refuse("is not valid: " + Json.shorten(error.getMessage()));
        }
    }

    static long size(JsonNode tree) {
        long size = 1L + (tree.isString() ? tree.asString().length() : 0);
        for (JsonNode child : tree) {
            size += size(child);
        }
        return size;
    }

    private static FieldPath path(NodePath location) {
        FieldPath path = FieldPath.ROOT;
        for (int i = 0; i < location.getNameCount(); i++) {
            path = location.getElement(i) instanceof String name ? path.field(name) : path.item(location.getElement(i));
        }
        return path;
    }

    private static final class Context extends ExecutionContext {
        private final Steps steps;

        Context(ExecutionConfig config, Steps steps) {
            super(config);
            this.steps = steps;
        }

        // The library calls this method before each keyword.
        @Override
        public void evaluationPathAddLast(String keyword) {
            if (getEvaluationSchema().size() > MAX_NESTED_SCHEMAS) {
                throw new Steps.Exhausted();
            }
            steps.spend(1);
            super.evaluationPathAddLast(keyword);
        }

        @Override
        public void addError(Error error) {
            steps.spend(STEPS_PER_ERROR);
            super.addError(error);
        }
    }

    /** Counts the characters that a regular expression reads, including its backtracking. */
    private record CountedText(String text, Steps steps) implements CharSequence {
        @Override
        public char charAt(int index) {
            steps.spend(1);
            return text.charAt(index);
        }

        @Override
        public int length() {
            return text.length();
        }

        @Override
        public CharSequence subSequence(int start, int end) {
            return text.subSequence(start, end);
        }

        @Override
        public String toString() {
            return text;
        }
    }
}
