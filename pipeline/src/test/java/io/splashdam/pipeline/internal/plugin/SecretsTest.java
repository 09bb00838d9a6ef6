package io.splashdam.pipeline.internal.plugin;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SecretsTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "database.password | s3.c*ret",
                "aws.secret.access.key | s3.c*ret",
                "camel.kamelet.s3.secretKey | s3.c*ret",
                "connection.uri | mongodb://me:s3.c*ret@db/shop",
                "connection.url | jdbc:postgresql://db/shop?password=s3.c*ret&ssl=true",
                "connection.string | AccountName=me;AccountKey=s3.c*ret;",
                "sasl.jaas.config | Module required password=\"s3.c*ret\";"
            })
    void hides(String key, String value) {
        assertThat(new Secrets().add(Map.of(key, value)).hide("Cannot use 's3.c*ret' at db"))
                .isEqualTo("Cannot use '[hidden]' at db");
    }

    @Test
    void hidesAQuotedSecretCompletelyBeforeAnErrorIsShortened() {
        Secrets secrets = new Secrets().add(Map.of("url", "host=db password = 'one;  two.'"));

        assertThat(PluginErrors.of(secrets.hide(new IllegalStateException("Cannot use one;  two."))))
                .isEqualTo("Cannot use [hidden]");
    }

    @Test
    void keepsLongerWordsAndOtherSettings() {
        Secrets secrets = new Secrets().add(Map.of("password", "postgres", "primary.key", "id", "use.token", "true"));

        assertThat(secrets.hide("jdbc:postgresql id true")).isEqualTo("jdbc:postgresql id true");
    }
}
