package io.splashdam.streams.serde;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.BeanProperty;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.KeyDeserializer;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.ser.ContextualSerializer;
import java.io.IOException;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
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
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Writes and reads the classes of {@code java.time} as ISO 8601 text, with their zones and offsets. Unlike Jackson's
 * module for them, it refuses numbers, whose unit would be a guess.
 */
final class IsoTimes {
    private IsoTimes() {}

    static void addTo(SimpleModule module) {
        add(module, Instant.class, InstantText::format, InstantText::parse);
        add(module, LocalDate.class, LocalDate::toString, LocalDate::parse);
        // These formatters also write the seconds if they are zero, which many readers require.
        add(module, LocalTime.class, DateTimeFormatter.ISO_LOCAL_TIME::format, LocalTime::parse);
        add(module, LocalDateTime.class, DateTimeFormatter.ISO_LOCAL_DATE_TIME::format, LocalDateTime::parse);
        add(module, OffsetTime.class, DateTimeFormatter.ISO_OFFSET_TIME::format, OffsetTime::parse);
        add(module, OffsetDateTime.class, DateTimeFormatter.ISO_OFFSET_DATE_TIME::format, OffsetDateTime::parse);
        add(module, ZonedDateTime.class, DateTimeFormatter.ISO_ZONED_DATE_TIME::format, ZonedDateTime::parse);
        add(module, Year.class, Year::toString, Year::parse);
        add(module, YearMonth.class, YearMonth::toString, YearMonth::parse);
        add(module, MonthDay.class, MonthDay::toString, MonthDay::parse);
        add(module, Duration.class, Duration::toString, Duration::parse);
        add(module, Period.class, Period::toString, Period::parse);
        add(module, ZoneId.class, ZoneId::getId, ZoneId::of);
        add(module, ZoneOffset.class, ZoneOffset::getId, ZoneOffset::of);
    }

    private static <T> void add(
            SimpleModule module, Class<T> type, Function<T, String> format, Function<String, T> parse) {
        module.addSerializer(type, new Writer<>(type, format));
        module.addDeserializer(type, new JsonDeserializer<T>() {
            @Override
            public @Nullable T deserialize(JsonParser in, DeserializationContext context) throws IOException {
                if (!in.hasToken(JsonToken.VALUE_STRING)) {
                    return context.reportInputMismatch(
                            type,
                            "expected ISO 8601 text for a %s, but found %s; declare a number as long",
                            type.getSimpleName(),
                            in.getText());
                }
                // An empty cell of a CSV file is null, as for numbers.
                return in.getText().isEmpty() ? null : parsed(type, parse, in.getText(), context);
            }
        });
        module.addKeyDeserializer(type, new KeyDeserializer() {
            @Override
            public Object deserializeKey(String key, DeserializationContext context) throws IOException {
                return parsed(type, parse, key, context);
            }
        });
    }

    private static <T> T parsed(Class<T> type, Function<String, T> parse, String text, DeserializationContext context)
            throws JsonMappingException {
        try {
            return parse.apply(text);
        } catch (DateTimeException e) {
            throw context.weirdStringException(text, type, "expected ISO 8601 text");
        }
    }

    private static final class Writer<T> extends JsonSerializer<T> implements ContextualSerializer {
        private final Class<T> type;
        private final Function<T, String> format;

        Writer(Class<T> type, Function<T, String> format) {
            this.type = type;
            this.format = format;
        }

        @Override
        public void serialize(T value, JsonGenerator out, SerializerProvider provider) throws IOException {
            out.writeString(format.apply(value));
        }

        /** Refuses an annotation that would have no effect. */
        @Override
        public JsonSerializer<?> createContextual(SerializerProvider provider, @Nullable BeanProperty property)
                throws JsonMappingException {
            JsonFormat.Value wanted = property == null ? null : property.findPropertyFormat(provider.getConfig(), type);
            if (wanted != null && (wanted.hasPattern() || wanted.getShape().isNumeric())) {
                return provider.reportBadDefinition(
                        type, "@JsonFormat requires jackson-datatype-jsr310; pass a mapper with it to JsonSerde.of");
            }
            return this;
        }
    }
}
