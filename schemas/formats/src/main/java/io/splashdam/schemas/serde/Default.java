package io.splashdam.schemas.serde;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Gives a component of a Java record the value that it has in data that was written without it: {@code record
 * Order(long id, @Default("EUR") String currency, @Default("[]") List<String> tags)}.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.RECORD_COMPONENT)
public @interface Default {
    /** Returns the value as JSON. Strings, constants, times and decimals have no quotes. */
    String value();
}
