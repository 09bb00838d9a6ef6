package io.splashdam.streams.engine.values;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class FingerprintTest {
    record Gate(String name) {}

    record Flight(Instant time, int number, Integer delay, Gate gate, List<Gate> earlier) {}

    /** Stores contain the hash of this text. */
    @Test
    void hashIsPartOfTheStoredFormat() {
        var flight = new Flight(Instant.ofEpochMilli(1_500), 17, null, new Gate("A1"), List.of(new Gate("")));
        String text = "Flight(24:1970-01-01T00:00:01.500Z,2:17,,Gate(2:A1),(Gate(0:)))";
        assertThat(Fingerprint.of(flight, Class::getSimpleName))
                .isEqualTo(UUID.nameUUIDFromBytes(text.getBytes(UTF_8)));
    }
}
