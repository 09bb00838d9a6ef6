package io.splashdam.connect.jdbc;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.File;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class DatabaseTest {
    @Test
    void aMissingDriverNamesTheFlagThatAddsIt() {
        assertThatThrownBy(() ->
                        Database.at("jdbc:oracle:thin:@db", "shop", "secret").connect())
                .isInstanceOf(IOException.class)
                .hasMessage("jdbc:oracle:thin:@db: there is no JDBC driver for this address; add its jar to the class"
                        + " path, as in classpath=target/classes" + File.pathSeparator
                        + "DRIVER.jar in a pipeline file");
    }
}
