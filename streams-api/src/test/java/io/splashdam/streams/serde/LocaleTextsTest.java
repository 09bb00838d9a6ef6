package io.splashdam.streams.serde;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class LocaleTextsTest {
    record Label(Locale locale, Map<Locale, String> translations) {}

    @Test
    void everyLocaleIsReadFromItsStoredText() {
        Stream<Locale> extended = Stream.of("de-DE-u-co-phonebk", "sr-Latn-RS-ekavsk-u-nu-latn-x-own", "en-x-own")
                .map(Locale::forLanguageTag);
        var reader = JsonSerde.of(Label.class).deserializer();

        Stream.concat(Locale.availableLocales(), extended).forEach(locale -> {
            String json = "{\"locale\":\"%s\",\"translations\":{\"%s\":\"a\"}}".formatted(locale, locale);

            assertThat(reader.deserialize("labels", json.getBytes(UTF_8)))
                    .isEqualTo(new Label(locale, Map.of(locale, "a")));
        });
    }
}
