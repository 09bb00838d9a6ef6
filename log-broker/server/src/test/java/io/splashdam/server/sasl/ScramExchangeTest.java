package io.splashdam.server.sasl;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.splashdam.broker.cluster.security.Passwords;
import io.splashdam.broker.cluster.security.SaltedPassword;
import io.splashdam.broker.cluster.security.ScramMechanism;
import io.splashdam.broker.cluster.security.SecurityImage;
import io.splashdam.broker.config.security.NodeLogin;
import io.splashdam.broker.config.setting.Secret;
import java.net.ProtocolException;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks SCRAM with the example of RFC 7677, and with variations of it that an attacker could send. */
class ScramExchangeTest {
    private static final ScramMechanism SHA_256 = ScramMechanism.SHA_256;
    private static final String CLIENT_NONCE = "rOprNGfwEbeRWgbNEkqO";
    private static final String SERVER_NONCE = "%hvYDpWUa2RaTCAfuxFIlj)hNlF$k0";
    private static final String NONCE = CLIENT_NONCE + SERVER_NONCE;
    private static final String FINAL = "c=biws,r=" + NONCE + ",p=dHzbZapWIk4jUhN+Ute9ytag9zjfMHgsqmmiz7AndVQ=";
    private static final SaltedPassword PENCIL =
            Passwords.salt(SHA_256, "pencil", Scram.fromBase64("W22ZaJ0SNY7soEsUEjb6gQ=="), 4096);

    private final Users users = new Users(new Verifiers(Runnable::run), new SecureRandom());
    private ServerExchange exchange;

    @BeforeEach
    void addUser() {
        users.update(new SecurityImage(Map.of("user", Map.of(SHA_256, PENCIL.toCredential())), Set.of(), Map.of()));
    }

    @Test
    void exampleOfTheRfcIsAccepted() {
        begin("user", SERVER_NONCE);
        assertThat(((ServerExchange.Accepted) exchange.evaluate(FINAL).join()).message())
                .isEqualTo("v=6rriTRBi23WpRR/wtup+mMhUZUn/dB5nLTJRsjl95G4=");
    }

    @Test
    void replayIsRejected() {
        begin("user", "fresh");
        assertThat(exchange.evaluate(FINAL).join()).isEqualTo(ServerExchange.Rejected.wrongCredentials("user"));
    }

    @Test
    void onlyTheRepeatedNonceOfOldLibrdkafkaIsTolerated() {
        assertThat(prove("c=biws,r=" + CLIENT_NONCE + NONCE)).isInstanceOf(ServerExchange.Accepted.class);
        for (String signed : List.of("c=biws,r=x" + NONCE, "c=biws,r=" + CLIENT_NONCE, "c=eSws,r=" + NONCE)) {
            assertThat(prove(signed)).isEqualTo(ServerExchange.Rejected.wrongCredentials("user"));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "nobody"})
    void unknownUserGetsAStableChallengeAndTheSameError(String user) {
        assertThat(begin(user, SERVER_NONCE))
                .isEqualTo(begin(user, SERVER_NONCE))
                .endsWith(",i=8192");
        assertThat(exchange.evaluate(FINAL).join()).isEqualTo(ServerExchange.Rejected.wrongCredentials(user));
    }

    @Test
    void userWhoIsDeletedDuringTheExchangeIsRejected() {
        begin("user", SERVER_NONCE);
        users.update(SecurityImage.EMPTY);
        assertThat(exchange.evaluate(FINAL).join()).isInstanceOf(ServerExchange.Rejected.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "n,a=admin,n=user,r=a", "p=tls-unique,,n=user,r=a", "n,,m=x,n=user,r=a", FINAL})
    void invalidFirstMessageIsRejected(String message) {
        assertThat(new ScramExchange("SCRAM-SHA-256", users, SERVER_NONCE)
                        .evaluate(message)
                        .join())
                .isInstanceOf(ServerExchange.Rejected.class);
    }

    @Test
    void nodeRequiresTheSignatureOfTheServer() throws Exception {
        var client =
                new ClientExchange(new NodeLogin("SCRAM-SHA-256", "user", new Secret("pencil")), new SecureRandom());
        exchange = new ScramExchange("SCRAM-SHA-256", users, SERVER_NONCE);
        String proof = client.answer(
                ((ServerExchange.Challenge) exchange.evaluate(client.first()).join()).message());

        assertThatThrownBy(() -> client.answer("v=AAAA")).isInstanceOf(ProtocolException.class);
        assertThat(client.answer(
                        ((ServerExchange.Accepted) exchange.evaluate(proof).join()).message()))
                .isNull();
    }

    private String begin(String user, String serverNonce) {
        exchange = new ScramExchange("SCRAM-SHA-256", users, serverNonce);
        return ((ServerExchange.Challenge)
                        exchange.evaluate("n,,n=" + user + ",r=" + CLIENT_NONCE).join())
                .message();
    }

    /** Sends a final message with a correct proof. */
    private ServerExchange.Step prove(String signed) {
        String transcript = "n=user,r=" + CLIENT_NONCE + "," + begin("user", SERVER_NONCE) + "," + signed;
        byte[] proof = Scram.xor(
                Scram.mac(SHA_256, PENCIL.hash(), "Client Key"),
                Scram.mac(SHA_256, PENCIL.toCredential().storedKey(), transcript));
        return exchange.evaluate(signed + ",p=" + Scram.base64(proof)).join();
    }
}
