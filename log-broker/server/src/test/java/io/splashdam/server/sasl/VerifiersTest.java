package io.splashdam.server.sasl;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks that wrong passwords neither displace nor delay the login of another client. */
class VerifiersTest {
    private final Queue<Runnable> tasks = new ArrayDeque<>();
    private final Verifiers verifiers = new Verifiers(tasks::add);
    private final List<String> verified = new ArrayList<>();
    private final List<CompletableFuture<?>> results = new ArrayList<>();

    @ParameterizedTest
    @CsvSource({"10.0.0.2, user-%d", "10.0.0.2, alice", "10.0.0.1, eve"})
    void loginWaitsForOneGuessOfAFlood(String address, String names) throws UnknownHostException {
        for (int i = 0; i < 600; i++) {
            submit(address, names.formatted(i), "guess");
            if (i == 300) {
                submit("10.0.0.1", "alice", "login");
            }
        }

        tasks.forEach(Runnable::run);

        assertThat(verified).hasSize(Verifiers.MAX_WAITING).startsWith("guess", "login");
        assertThat(results).allMatch(CompletableFuture::isDone);
    }

    private void submit(String address, String user, String label) throws UnknownHostException {
        results.add(verifiers.submit(InetAddress.getByName(address), user, () -> {
            verified.add(label);
            return ServerExchange.Rejected.wrongCredentials(user);
        }));
    }
}
