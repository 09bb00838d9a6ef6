package io.splashdam.streams.serde;

import java.util.Locale;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.KeyDeserializer;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.deser.ValueDeserializerModifier;
import tools.jackson.databind.deser.std.DelegatingDeserializer;

/**
 * Reads the text of a {@link Locale} with a script or extensions, such as {@code zh_TW_#Hant}. Jackson would take them for a
 * variant, and return another locale with the same text. Thread-safe.
 */
// A mapper's modifiers are never serialized.
@SuppressWarnings("serial")
final class LocaleTexts extends ValueDeserializerModifier {
    private static final Pattern EXTENDED =
            Pattern.compile("(?<language>[a-z]*)_(?<country>[A-Z0-9]*)(_(?<variant>\\w+))?"
                    + "_#(?<script>[A-Z][a-z]{3})?_?(?<extensions>[a-z0-9-]*)");

    @Override
    public ValueDeserializer<?> modifyDeserializer(
            DeserializationConfig config, BeanDescription.Supplier bean, ValueDeserializer<?> plain) {
        return bean.getBeanClass() == Locale.class ? new Values(plain) : plain;
    }

    @Override
    public KeyDeserializer modifyKeyDeserializer(DeserializationConfig config, JavaType type, KeyDeserializer plain) {
        if (!type.hasRawClass(Locale.class)) {
            return plain;
        }
        return new KeyDeserializer() {
            @Override
            public Object deserializeKey(String key, DeserializationContext context) {
                Locale locale = parse(key);
                return locale != null ? locale : plain.deserializeKey(key, context);
            }
        };
    }

    /** Returns null for a text that is left to Jackson. */
    private static @Nullable Locale parse(String text) {
        Matcher parts = EXTENDED.matcher(text);
        if (!parts.matches()) {
            return null;
        }
        String language = parts.group("language");
        String country = parts.group("country");
        String variant = Objects.requireNonNullElse(parts.group("variant"), "");

        // The variants of ja_JP_JP and th_TH_TH imply an extension, and are not valid in a language tag.
        Locale base = Locale.of(language, country, variant);
        if (base.hasExtensions()) {
            return base;
        }
        return Locale.forLanguageTag(Stream.of(
                        language.isEmpty() ? "und" : language,
                        parts.group("script"),
                        country,
                        variant.replace('_', '-'),
                        parts.group("extensions"))
                .filter(part -> part != null && !part.isEmpty())
                .collect(Collectors.joining("-")));
    }

    private static final class Values extends DelegatingDeserializer {
        Values(ValueDeserializer<?> plain) {
            super(plain);
        }

        @Override
        protected ValueDeserializer<?> newDelegatingInstance(ValueDeserializer<?> plain) {
            return new Values(plain);
        }

        @Override
        public Object deserialize(JsonParser in, DeserializationContext context) {
            Locale locale = in.hasToken(JsonToken.VALUE_STRING) ? parse(in.getString()) : null;
            return locale != null ? locale : super.deserialize(in, context);
        }
    }
}
