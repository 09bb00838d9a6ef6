package io.splashdam.streams.serde;

import com.fasterxml.jackson.annotation.JsonFormat;
import io.splashdam.streams.engine.values.DateText;
import io.splashdam.streams.engine.values.InstantText;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.Month;
import java.time.MonthDay;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.Period;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.temporal.TemporalAccessor;
import java.time.temporal.TemporalQuery;
import java.util.Locale;
import java.util.function.BiFunction;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;
import tools.jackson.databind.BeanProperty;
import tools.jackson.databind.DatabindContext;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.KeyDeserializer;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.module.SimpleModule;

/**
 * Writes the classes of {@code java.time} as ISO 8601 text with their zones and offsets, or with the pattern of a {@link
 * JsonFormat}. {@link TimeText} reads them. Unlike Jackson's own rules for them, it refuses numbers, whose unit would be a guess.
 */
final class IsoTimes {
    private IsoTimes() {}

    static void addTo(SimpleModule module) {
        add(module, Instant.class, InstantText::format, TimeText::instant);
        add(module, LocalDate.class, InstantText::format, TimeText::localDate);
        // These formatters also write the seconds if they are zero, which many readers require.
        add(module, LocalTime.class, DateTimeFormatter.ISO_LOCAL_TIME::format, TimeText::localTime);
        add(module, LocalDateTime.class, DateTimeFormatter.ISO_LOCAL_DATE_TIME::format, TimeText::localDateTime);
        add(module, OffsetTime.class, DateTimeFormatter.ISO_OFFSET_TIME::format, TimeText::offsetTime);
        add(module, OffsetDateTime.class, DateTimeFormatter.ISO_OFFSET_DATE_TIME::format, TimeText::offsetDateTime);
        add(module, ZonedDateTime.class, DateTimeFormatter.ISO_ZONED_DATE_TIME::format, TimeText::zonedDateTime);
        add(module, Year.class, Year::toString, by(Year::parse, Year::from));
        add(
                module,
                YearMonth.class,
                YearMonth::toString,
                by(text -> YearMonth.parse(TimeText.withIsoYear(text)), YearMonth::from));
        add(module, Month.class, Month::name, by(IsoTimes::month, Month::from));
        add(module, MonthDay.class, MonthDay::toString, by(MonthDay::parse, MonthDay::from));
        add(module, Duration.class, Duration::toString, (rules, text) -> Duration.parse(text));
        add(module, Period.class, Period::toString, (rules, text) -> Period.parse(text));
        add(module, ZoneId.class, ZoneId::getId, (rules, text) -> ZoneId.of(text));
        add(module, ZoneOffset.class, ZoneOffset::getId, by(ZoneOffset::of, ZoneOffset::from));
    }

    /** Returns null unless a range of bytes has the usual form of an instant. Throws a {@link DateTimeException} if its day does not exist. */
    static @Nullable Instant usualInstant(byte[] text, int at, int length) {
        return InstantText.parseUsual(text, at, length);
    }

    private static Month month(String name) {
        try {
            return Month.valueOf(name.strip().toUpperCase(Locale.ROOT));
        } catch (IllegalArgumentException e) {
            throw new DateTimeException("Expected the name of a month, but found " + name, e);
        }
    }

    private static <T> BiFunction<TimeText, String, T> by(Function<String, T> standard, TemporalQuery<T> from) {
        return (rules, text) -> rules.other(text, standard, from);
    }

    private static <T> void add(
            SimpleModule module, Class<T> type, Function<T, String> format, BiFunction<TimeText, String, T> parse) {
        Reader<T> reader = new Reader<>(type, parse, TimeText.STANDARD);
        module.addSerializer(type, new Writer<>(type, format));
        module.addDeserializer(type, reader);
        module.addKeyDeserializer(type, new KeyDeserializer() {
            @Override
            public Object deserializeKey(String key, DeserializationContext context) {
                return reader.read(key, context);
            }
        });
    }

    /** Returns the rules of a field, or those of the mapper for a whole value. Refuses an annotation that would have no effect. */
    private static TimeText rulesOf(@Nullable BeanProperty field, Class<?> type, DatabindContext context) {
        JsonFormat.Value format = field == null
                ? context.getDefaultPropertyFormat(type)
                : field.findPropertyFormat(context.getConfig(), type);
        if (format.hasPattern() && !TemporalAccessor.class.isAssignableFrom(type)) {
            return badFormat(field, type, "a " + type.getSimpleName() + " has no pattern; remove it", context);
        }
        try {
            return TimeText.of(format);
        } catch (IllegalArgumentException | DateTimeException e) {
            return badFormat(field, type, e.getMessage(), context);
        }
    }

    private static <R> R badFormat(
            @Nullable BeanProperty field, Class<?> type, @Nullable String reason, DatabindContext context) {
        String owner = field == null ? type.getSimpleName() : field.getName();
        return context.reportBadDefinition(type, "@JsonFormat of " + owner + ": " + reason);
    }

    /** Reads the text of a time with the rules of its field. */
    static final class Reader<T> extends ValueDeserializer<T> {
        private final Class<T> type;
        private final BiFunction<TimeText, String, T> parse;
        private final TimeText rules;

        Reader(Class<T> type, BiFunction<TimeText, String, T> parse, TimeText rules) {
            this.type = type;
            this.parse = parse;
            this.rules = rules;
        }

        @Override
        public ValueDeserializer<?> createContextual(DeserializationContext context, @Nullable BeanProperty property) {
            return new Reader<>(type, parse, rulesOf(property, type, context));
        }

        @Override
        public @Nullable T deserialize(JsonParser in, DeserializationContext context) {
            // A pattern such as yyyyMMdd gives a number its meaning.
            boolean isDigits = rules.hasPattern() && in.hasToken(JsonToken.VALUE_NUMBER_INT);
            if (!in.hasToken(JsonToken.VALUE_STRING) && !isDigits) {
                return context.reportInputMismatch(
                        type,
                        "expected ISO 8601 text for a %s, but found %s; declare a number as long",
                        type.getSimpleName(),
                        in.getString());
            }
            // An empty text is null, as for numbers.
            return in.getString().isEmpty() ? null : read(in.getString(), context);
        }

        /** Returns true if a text in the usual form of an {@code Instant} gives that instant. */
        boolean readsPlainInstants() {
            return type == Instant.class && !rules.hasPattern();
        }

        /** Returns null if the text is empty or invalid. */
        @Nullable
        T readIfValid(String text) {
            try {
                return text.isEmpty() ? null : parse.apply(rules.forText(text), text);
            } catch (DateTimeException e) {
                return null;
            }
        }

        T read(String text, DeserializationContext context) {
            try {
                return parse.apply(rules.forText(text), text);
            } catch (TimeText.Mismatch | DateText.Ambiguous e) {
                throw ExactScalars.refusal(context, type, text, String.valueOf(e.getMessage()));
            } catch (DateTimeException e) {
                throw ExactScalars.refusal(
                        context, type, text, "is not a valid " + type.getSimpleName() + "; " + rules.expected());
            }
        }
    }

    /** Writes a time with the pattern of its field. */
    static final class Writer<T> extends ValueSerializer<T> {
        private final Class<T> type;
        private final Function<T, String> format;

        Writer(Class<T> type, Function<T, String> format) {
            this.type = type;
            this.format = format;
        }

        @Override
        public void serialize(T value, JsonGenerator out, SerializationContext provider) {
            out.writeString(format.apply(value));
        }

        String text(Object value) {
            return format.apply(type.cast(value));
        }

        @Override
        public ValueSerializer<?> createContextual(SerializationContext provider, @Nullable BeanProperty property) {
            if (property == null) {
                return this;
            }
            if (property.findPropertyFormat(provider.getConfig(), type)
                    .getShape()
                    .isNumeric()) {
                return badFormat(
                        property,
                        type,
                        "a numeric shape requires the rules of Jackson for times; pass new JsonMapper() to JsonSerde.of",
                        provider);
            }
            try {
                DateTimeFormatter pattern = rulesOf(property, type, provider).writerOf(type);
                return pattern == null ? this : new Writer<>(type, value -> pattern.format((TemporalAccessor) value));
            } catch (DateTimeException e) {
                return badFormat(property, type, e.getMessage(), provider);
            }
        }
    }
}
