package io.splashdam.connect.jdbc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DatabaseTest {
    @Test
    void aMissingDriverNamesTheFlagThatAddsIt() {
        assertThatThrownBy(() -> Database.at("jdbc:oracle:thin:@db", "shop", "secret")
                        .client()
                        .connect())
                .isInstanceOf(IOException.class)
                .hasMessage(
                        "jdbc:oracle:thin:@db: there is no JDBC driver for this address; add its jar to the dependencies of the program");
    }

    @ParameterizedTest
    @CsvSource({
        "postgres://user:secret@host/shop, postgres://host/shop",
        "jdbc:oracle:thin:user/secret@host, jdbc:oracle:thin:@host",
        "jdbc:postgresql://host/shop?password=secret;more, jdbc:postgresql://host/shop",
        "jdbc:sqlite:/home/a@b/shop.db, jdbc:sqlite:/home/a@b/shop.db"
    })
    void messagesHaveNoPassword(String url, String shown) {
        assertThat(Database.at(url)).hasToString(shown);
    }
}
