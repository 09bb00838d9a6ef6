package io.splashdam.connect.jdbc;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SinkFingerprintTest {
    private static final Database SHOP = Database.at("jdbc:postgresql://one:5432/shop?password=secret", "me", "secret");

    @Test
    void hostsCredentialsAndPermissionsAreLeftOut() {
        JdbcSink moved = JdbcSink.into(Database.at("jdbc:postgresql://two/shop"), "prices");

        assertThat(JdbcSink.into(SHOP, "prices").fingerprint())
                .isEqualTo(moved.creatingTable().owningTable().fingerprint())
                .doesNotContain("secret");
    }

    @Test
    void eachSettingOfTheContentCounts() {
        JdbcSink sink = JdbcSink.into(SHOP, "prices");

        assertThat(Stream.of(
                                sink,
                                sink.upserting("item"),
                                sink.upsertingByRecordKey("item"),
                                JdbcSink.into(SHOP, "other"),
                                JdbcSink.into(SHOP, "prices", List.of("item")),
                                JdbcSink.into(Database.at("jdbc:postgresql://one:5432/other"), "prices"),
                                JdbcSink.into(Database.at("jdbc:sqlite:a.db"), "prices"),
                                JdbcSink.into(Database.at("jdbc:sqlite:b.db"), "prices"))
                        .map(JdbcSink::fingerprint))
                .doesNotHaveDuplicates();
    }
}
