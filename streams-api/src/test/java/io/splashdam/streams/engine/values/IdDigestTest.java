package io.splashdam.streams.engine.values;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.security.MessageDigest;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.Month;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class IdDigestTest {
    private final IdDigest digest =
            new IdDigest(Class::getSimpleName, value -> value.toString().getBytes(UTF_8));

    record Gate(String name) {}

    record Door(String name) {}

    record Flight(Instant time, int number, Integer delay, Gate gate, List<String> earlier) {}

    /** Stores contain the hash of these bytes. */
    @Test
    void theDigestIsPartOfTheStoredFormat() throws Exception {
        var flight = new Flight(Instant.ofEpochSecond(1, 5), 17, null, new Gate("A1"), List.of(""));
        String bytes = "06" + sha256("Flight".getBytes(UTF_8), 8) + "030205" + "0222" + "00" + "06"
                + sha256("Gate".getBytes(UTF_8), 8) + "01024131" + "05010100";
        assertThat(hex(flight)).isEqualTo(sha256(HexFormat.of().parseHex(bytes), IdDigest.BYTES));
    }

    @Test
    void differentIdsHaveDifferentDigests() {
        Stream<Object> ids = Stream.of(
                "5",
                5,
                5.0,
                new BigDecimal("5.00"),
                true,
                "true",
                Instant.ofEpochSecond(5),
                Instant.ofEpochSecond(5, 1),
                new Gate("5"),
                new Door("5"),
                new Gate(null),
                new Gate(""),
                List.of("5"),
                List.of("a", "bc"),
                List.of("ab", "c"),
                List.of("bc", "a"),
                List.of(List.of("a"), "bc"),
                Map.of("a", "bc"),
                Map.of("bc", "a"),
                DayOfWeek.MONDAY,
                Month.JANUARY,
                "MONDAY",
                BigInteger.ONE.shiftLeft(64).add(BigInteger.valueOf(5)));
        assertThat(ids.map(this::hex)).doesNotHaveDuplicates();
    }

    @Test
    void theClassesOfNumbersTextsAndCollectionsDoNotCount() {
        UUID id = new UUID(1, 2);
        assertThat(Stream.of(5L, (short) 5, BigInteger.valueOf(5), Optional.of(5))
                        .map(this::hex))
                .containsOnly(hex(5));
        assertThat(Stream.of(id, new StringBuilder(id.toString())).map(this::hex))
                .containsOnly(hex(id.toString()));
        assertThat(hex(new String[] {"a", "b"})).isEqualTo(hex(List.of("a", "b")));
        assertThat(hex(new LinkedHashSet<>(List.of("a", "b")))).isEqualTo(hex(new LinkedHashSet<>(List.of("b", "a"))));
        var map = new TreeMap<>(Map.of("a", 1, "b", 2));
        assertThat(hex(map)).isEqualTo(hex(map.descendingMap()));
    }

    private String hex(Object id) {
        byte[] bytes = digest.bytesOf(id);
        return HexFormat.of().formatHex(IdDigest.hash(bytes, 0, bytes.length));
    }

    private static String sha256(byte[] bytes, int length) throws Exception {
        return HexFormat.of()
                .formatHex(Arrays.copyOf(MessageDigest.getInstance("SHA-256").digest(bytes), length));
    }
}
