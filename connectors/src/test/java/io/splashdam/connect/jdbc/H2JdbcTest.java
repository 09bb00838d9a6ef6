package io.splashdam.connect.jdbc;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.splashdam.connect.TestSource;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class H2JdbcTest extends JdbcContract {
    private static final String URL = "jdbc:h2:mem:contract;DB_CLOSE_DELAY=-1";

    @Override
    Database database() {
        return Database.at(URL, "sa", "");
    }

    @Override
    Connection connect() throws SQLException {
        return DriverManager.getConnection(URL, "sa", "");
    }

    @Test
    void aDatabaseThatHidesItsTransactionsRequiresADelay() {
        JdbcSource source = JdbcSource.of(database(), "prices", "amount");
        for (JdbcSource each : List.of(source, source.withTimestamp("changed"))) {
            assertThatThrownBy(() -> TestSource.of(each).open(Map.of()))
                    .hasMessageContainingAll("H2 does not show", "timestamp.delay.ms");
        }
    }
}
