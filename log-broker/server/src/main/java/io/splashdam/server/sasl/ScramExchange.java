package io.splashdam.server.sasl;

import io.splashdam.broker.cluster.security.ScramCredential;
import io.splashdam.broker.cluster.security.ScramMechanism;
import io.splashdam.broker.config.security.SaslConfig;
import java.security.SecureRandom;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Implements the server's side of SCRAM-SHA-256 and SCRAM-SHA-512 (RFC 5802, KIP-84), without channel binding. */
public final class ScramExchange implements ServerExchange {
    private static final int MAX_MESSAGE_CHARS = 4096;
    private static final Pattern FIRST = Pattern.compile(
            "(?<header>[ny],(?:a=(?<identity>[^,]*))?,)(?<bare>n=(?<user>[^,]*),r=(?<nonce>[^,]+)(?<extensions>,.*|))");
    private static final Pattern FINAL =
            Pattern.compile("(?<signed>c=(?<header>[^,]*),r=(?<nonce>[^,]+)(?:,.*)?),p=(?<proof>[^,]+)");

    private final ScramMechanism mechanism;
    private final Users users;
    private final String serverNonce;
    private @Nullable Challenged challenged;

    private record Challenged(
            String user, ScramCredential credential, String header, String clientNonce, String transcript) {}

    /** Begins an exchange for a mechanism such as SCRAM-SHA-256. */
    public ScramExchange(String mechanism, Users users, SecureRandom random) {
        this(mechanism, users, Scram.nonce(random));
    }

    ScramExchange(String mechanism, Users users, String serverNonce) {
        this.mechanism = Scram.mechanism(mechanism);
        this.users = users;
        this.serverNonce = serverNonce;
    }

    @Override
    public CompletableFuture<Step> evaluate(String message) {
        Matcher parts = (challenged == null ? FIRST : FINAL).matcher(message);
        if (message.length() > MAX_MESSAGE_CHARS || !parts.matches()) {
            return CompletableFuture.completedFuture(Rejected.MALFORMED);
        }
        return CompletableFuture.completedFuture(challenged == null ? challenge(parts) : verify(challenged, parts));
    }

    private Step challenge(Matcher first) {
        String user = Scram.unescape(first.group("user"));
        String identity = first.group("identity");
        if (identity != null && !identity.isEmpty() && !Scram.unescape(identity).equals(user)) {
            return Rejected.otherIdentity(user);
        }
        if (first.group("extensions").contains(",tokenauth=true")) {
            return new Rejected(user, SaslConfig.NO_DELEGATION_TOKENS);
        }
        ScramCredential credential = users.credentialOrDecoy(user, mechanism);
        String challenge = "r=" + first.group("nonce") + serverNonce + ",s=" + Scram.base64(credential.salt()) + ",i="
                + credential.iterations();
        challenged = new Challenged(
                user, credential, first.group("header"), first.group("nonce"), first.group("bare") + "," + challenge);
        return new Challenge(challenge);
    }

    private Step verify(Challenged first, Matcher last) {
        String nonce = first.clientNonce() + serverNonce;
        // librdkafka before 2.6.1 repeats its own nonce in front. The proof covers the server's fresh nonce in both
        // cases.
        boolean isFresh =
                last.group("nonce").equals(nonce) || last.group("nonce").equals(first.clientNonce() + nonce);
        byte[] proof = Scram.fromBase64(last.group("proof"));
        if (!isFresh
                || proof.length != mechanism.hashBytes()
                || !last.group("header").equals(Scram.base64(Scram.utf8(first.header())))) {
            return Rejected.wrongCredentials(first.user());
        }
        ScramCredential credential = first.credential();
        String transcript = first.transcript() + "," + last.group("signed");
        byte[] clientKey = Scram.xor(proof, Scram.mac(mechanism, credential.storedKey(), transcript));
        return users.decide(
                first.user(),
                mechanism,
                credential,
                mechanism.hash(clientKey),
                "v=" + Scram.base64(Scram.mac(mechanism, credential.serverKey(), transcript)));
    }
}
