package io.splashdam.broker.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.config.setting.IpLiteral;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.Test;

class HttpClientsTest {
    private static final int MIB = 1 << 20;

    private final HttpClients clients = new HttpClients(4, 8 * MIB);
    private final List<String> closed = new ArrayList<>();

    /** The first letter of the name is the user. */
    private HttpClients.Connection open(int host, String name) {
        var connection = clients.open(IpLiteral.parse("10.0.0." + host), () -> closed.add(name));
        byte[] login = (name.charAt(0) + ":password").getBytes(StandardCharsets.UTF_8);
        connection.identify("Basic " + Base64.getEncoder().encodeToString(login));
        return connection;
    }

    @Test
    void theAddressWithTheMostConnectionsLosesItsOldestWhateverItsLogins() {
        open(1, "a1");
        open(1, "a2");
        List.of("v", "w", "x", "y", "z").forEach(name -> open(2, name));

        assertThat(closed).containsExactly("v", "w", "x");
    }

    @Test
    void theUserWithTheMostConnectionsLosesOneThatIsNotRunning() {
        open(1, "a1");
        open(1, "e1").onStarted();
        List.of("e2", "e3", "a2").forEach(name -> open(1, name));

        assertThat(closed).containsExactly("e2");
    }

    @Test
    void unreadResponsesGiveWayToNewOnes() {
        assertThat(open(1, "a1").hold(MIB)).isTrue();
        for (int i = 1; i <= 4; i++) {
            assertThat(open(1, "e" + i).hold(3 * MIB)).isTrue();
        }
        assertThat(open(1, "a2").hold(100 * MIB)).isTrue();

        assertThat(closed).containsExactly("e1", "e2", "e3");
    }

    @Test
    void theBodyOfARunningRequestCountsUntilItHasFinishedButBlocksNoSmallOne() {
        var running = List.of(open(2, "e1"), open(2, "e2"));
        for (var each : running) {
            each.hold(4 * MIB);
            each.onStarted();
            each.onClosed();
        }
        var other = open(1, "a1");

        assertThat(other.hold(MIB)).isFalse();
        assertThat(other.hold(4_096)).isTrue();
        running.forEach(HttpClients.Connection::onFinished);
        assertThat(other.hold(MIB)).isTrue();
    }
}
