package io.splashdam.pipeline.internal.fingerprint;

import java.io.IOException;
import java.io.ObjectOutputStream;
import java.io.OutputStream;
import java.lang.invoke.SerializedLambda;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.MathContext;
import java.nio.charset.Charset;
import java.text.DecimalFormat;
import java.text.SimpleDateFormat;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.time.temporal.TemporalAccessor;
import java.time.temporal.TemporalAmount;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Currency;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;

/** Describes the objects of the JDK and of libraries, whose fields cannot be read. */
final class PlainValues {
    private static final Set<Class<?>> WITH_TEXT = Set.of(
            String.class,
            Boolean.class,
            Character.class,
            Byte.class,
            Short.class,
            Integer.class,
            Long.class,
            BigInteger.class,
            BigDecimal.class,
            MathContext.class,
            UUID.class,
            Locale.class,
            Currency.class,
            OptionalInt.class,
            OptionalLong.class);

    private PlainValues() {}

    /** Returns the text of a value or a format, or null for another object. */
    static @Nullable String text(Object value) {
        if (value instanceof Pattern pattern) {
            return quoted(pattern.pattern()) + pattern.flags();
        } else if (value instanceof DateTimeFormatter format) {
            return quoted(format) + format.getZone();
        } else if (value instanceof DecimalFormat format) {
            return quoted(format.toPattern()) + format.getRoundingMode();
        } else if (value instanceof SimpleDateFormat format) {
            return quoted(format.toPattern());
        } else if (value instanceof Charset charset) {
            return charset.name();
        } else if (value instanceof OptionalDouble optional) {
            return optional.isPresent() ? quoted(optional.getAsDouble()) : "empty";
        }
        boolean isPlain = WITH_TEXT.contains(value.getClass()) || value instanceof Double || value instanceof Float;
        return isPlain || isTime(value) ? quoted(value) : null;
    }

    private static boolean isTime(Object value) {
        boolean isValue =
                value instanceof TemporalAccessor || value instanceof TemporalAmount || value instanceof ZoneId;
        return isValue && value.getClass().getName().startsWith("java.time.");
    }

    /** Returns a text with the class and the length, so that adjacent values cannot be confused. */
    static String quoted(Object value) {
        String text = value.toString();
        // JDK 19 has changed the decimal digits of some numbers.
        if (value instanceof Double number) {
            text = Double.toHexString(number);
        } else if (value instanceof Float number) {
            text = Float.toHexString(number);
        }
        return value.getClass().getSimpleName() + text.length() + "'" + text;
    }

    /** Returns the nearest public class of an object. Hidden and generated classes differ between runs or JDKs. */
    static String className(Object value) {
        if (value instanceof Logger) {
            return "logger";
        }
        Class<?> type = value.getClass();
        while (!Modifier.isPublic(type.getModifiers()) || isGenerated(type)) {
            type = Objects.requireNonNullElse(type.getSuperclass(), Object.class);
        }
        // Each JsonSerde has a mapper, readers and a writer. Stored fingerprints have their names of Jackson 2.
        return type.getName().replaceFirst("^tools[.]jackson[.]", "com.fasterxml.jackson.");
    }

    /** Returns true for lambdas and proxies. */
    static boolean isGenerated(Class<?> type) {
        String name = type.getName();
        return type.isHidden()
                || Proxy.isProxyClass(type)
                || name.contains("CGLIB$$")
                || name.contains("$MockitoMock$");
    }

    /**
     * Returns what a comparator of the JDK consists of, such as the function of {@code Comparator.comparing}. These
     * comparators are serializable, which is the only access to their fields.
     */
    static List<@Nullable Object> partsOf(Comparator<?> comparator) {
        try (ObjectCollector collector = new ObjectCollector(comparator)) {
            collector.writeObject(comparator);
            return collector.parts;
        } catch (IOException e) {
            return List.of();
        }
    }

    private static final class ObjectCollector extends ObjectOutputStream {
        private final Object whole;
        final List<@Nullable Object> parts = new ArrayList<>();

        ObjectCollector(Object whole) throws IOException {
            super(OutputStream.nullOutputStream());
            this.whole = whole;
            enableReplaceObject(true);
        }

        // Each object other than the comparator itself is one of its parts.
        @SuppressWarnings("ReferenceEquality")
        @Override
        protected @Nullable Object replaceObject(Object part) {
            if (part instanceof SerializedLambda lambda) {
                // The name is like lambda$comparing$77a9974f$1.
                String[] words = lambda.getImplMethodName().split("[$]", -1);
                parts.add(words[Math.min(1, words.length - 1)]);
                for (int i = 0; i < lambda.getCapturedArgCount(); i++) {
                    parts.add(lambda.getCapturedArg(i));
                }
            } else if (part == whole) {
                parts.add(whole.getClass().getSimpleName());
                return whole;
            } else {
                parts.add(part);
            }
            return null;
        }
    }
}
