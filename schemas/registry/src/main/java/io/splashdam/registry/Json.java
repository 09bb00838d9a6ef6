package io.splashdam.registry;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.splashdam.broker.console.Page;
import java.io.StringWriter;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JacksonException;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.cfg.JsonNodeFeature;
import tools.jackson.databind.json.JsonMapper;

/** Reads and writes requests, responses and the records of the log. Fields that are null are left out. Thread-safe. */
final class Json {
    /** A schema is one token. As a tree, a body of small tokens would take twenty times its size. */
    private static final int MAX_REQUEST_TOKENS = 10_000;

    private static final int MAX_RESPONSE_CHARS = 4 << 20;

    private static final ObjectMapper MAPPER = JsonMapper.builder(JsonFactory.builderWithJackson2Defaults()
                    .streamReadConstraints(StreamReadConstraints.builder()
                            .maxTokenCount(MAX_REQUEST_TOKENS)
                            .build())
                    .build())
            .configureForJackson2()
            .changeDefaultPropertyInclusion(usual -> usual.withValueInclusion(JsonInclude.Include.NON_NULL))
            .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .build();

    private Json() {}

    /** Returns the body of a request, or throws a {@link Refusal}. */
    static JsonNode object(@Nullable ByteBuffer body) {
        String problem = "";
        try {
            JsonNode tree = body == null
                    ? null
                    : MAPPER.readTree(body.array(), body.arrayOffset() + body.position(), body.remaining());
            if (tree != null && tree.isObject()) {
                return tree;
            }
        } catch (JacksonException e) {
            problem = ": " + e.getOriginalMessage();
        }
        throw new Refusal(Page.BAD_REQUEST, "The body of the request is not a JSON object" + problem + ".");
    }

    /** Returns a response, or throws a {@link Refusal} before it takes too much memory. */
    static String text(Object response) {
        var text = new StringWriter() {
            @Override
            public void write(char[] chars, int from, int count) {
                if (getBuffer().length() + count > MAX_RESPONSE_CHARS) {
                    throw new IllegalStateException("too large");
                }
                super.write(chars, from, count);
            }
        };
        try {
            MAPPER.writeValue(text, response);
            return text.toString();
        } catch (JacksonException | IllegalStateException e) {
            throw new Refusal(
                    Page.BAD_REQUEST,
                    "The response would have more than " + MAX_RESPONSE_CHARS + " characters; add offset and limit.");
        }
    }

    static String sorted(JsonNode tree) {
        return MAPPER.writer().with(JsonNodeFeature.WRITE_PROPERTIES_SORTED).writeValueAsString(tree);
    }

    static byte[] bytes(Change.Entry entry) {
        return MAPPER.writeValueAsBytes(entry);
    }

    /** Returns null if the value has a field or a constant that this version does not know. */
    static Change.@Nullable Entry entry(byte[] value) {
        try {
            return MAPPER.readValue(value, Change.Entry.class);
        } catch (JacksonException e) {
            return null;
        }
    }
}
