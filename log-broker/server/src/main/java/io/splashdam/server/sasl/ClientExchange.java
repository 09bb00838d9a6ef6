package io.splashdam.server.sasl;

import io.splashdam.broker.cluster.security.Passwords;
import io.splashdam.broker.cluster.security.SaltedPassword;
import io.splashdam.broker.cluster.security.ScramCredential;
import io.splashdam.broker.cluster.security.ScramMechanism;
import io.splashdam.broker.config.security.NodeLogin;
import io.splashdam.broker.config.security.SaslConfig;
import java.net.ProtocolException;
import java.security.SecureRandom;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Implements the client's side of PLAIN and SCRAM, with which this node logs in to another. Not thread-safe. */
public final class ClientExchange {
    private static final Pattern CHALLENGE = Pattern.compile("r=([^,]+),s=([^,]*),i=(\\d{1,5})(,.*)?");
    private static final int MIN_ITERATIONS = 4096;
    private static final String HEADER = "n,,";

    private final NodeLogin login;
    private final String nonce;
    private @Nullable String expectedSignature;

    /** Begins an exchange. */
    public ClientExchange(NodeLogin login, SecureRandom random) {
        this.login = login;
        nonce = Scram.nonce(random);
    }

    /** Returns the first message. */
    public String first() {
        return isPlain() ? "\0" + login.user() + "\0" + login.password().value() : HEADER + bareFirst();
    }

    /**
     * Returns the answer to a message of the server, or null if the exchange is complete.
     *
     * @throws ProtocolException if the server does not prove that it knows the user
     */
    public @Nullable String answer(String message) throws ProtocolException {
        if (isPlain() || message.equals(expectedSignature)) {
            return null;
        }
        Matcher challenge = CHALLENGE.matcher(message);
        if (expectedSignature != null
                || !challenge.matches()
                || !challenge.group(1).startsWith(nonce)
                || Integer.parseInt(challenge.group(3)) < MIN_ITERATIONS) {
            throw new ProtocolException("it has not proved that it knows the user " + login.user());
        }
        ScramMechanism mechanism = Scram.mechanism(login.mechanism());
        SaltedPassword salted = Passwords.salt(
                mechanism,
                login.password().value(),
                Scram.fromBase64(challenge.group(2)),
                Integer.parseInt(challenge.group(3)));
        ScramCredential credential = salted.toCredential();
        String signed = "c=" + Scram.base64(Scram.utf8(HEADER)) + ",r=" + challenge.group(1);
        String transcript = bareFirst() + "," + message + "," + signed;
        expectedSignature = "v=" + Scram.base64(Scram.mac(mechanism, credential.serverKey(), transcript));
        return signed + ",p="
                + Scram.base64(Scram.xor(
                        Scram.mac(mechanism, salted.hash(), "Client Key"),
                        Scram.mac(mechanism, credential.storedKey(), transcript)));
    }

    private boolean isPlain() {
        return login.mechanism().equals(SaslConfig.PLAIN);
    }

    private String bareFirst() {
        return "n=" + Scram.escape(login.user()) + ",r=" + nonce;
    }
}
