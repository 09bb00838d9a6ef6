package io.splashdam.server.sasl;

import io.splashdam.broker.cluster.security.Passwords;
import io.splashdam.broker.cluster.security.ScramCredential;
import io.splashdam.broker.cluster.security.ScramMechanism;
import io.splashdam.broker.cluster.security.SecurityImage;
import io.splashdam.broker.config.setting.Secret;
import java.net.InetAddress;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.BooleanSupplier;

/**
 * Verifies logins against the SCRAM credentials in the metadata. An unknown user gets a decoy credential, so that it causes
 * the same messages and the same work as a wrong password. Thread-safe.
 */
public final class Users {
    private final byte[] decoyKey;
    private final byte[] cacheKey;
    private final Verifiers verifiers;

    /** The last correct password of each user, so that reconnecting clients and HTTP requests need no PBKDF2. */
    private final Map<String, Verified> verified = new ConcurrentHashMap<>();

    private volatile SecurityImage image = SecurityImage.EMPTY;

    private record Verified(String passwordMac, ServerExchange.Accepted login) {}

    /**
     * Creates a store without users.
     *
     * @param verifiers computes the hashes of passwords
     */
    public Users(Verifiers verifiers, SecureRandom random) {
        this.verifiers = verifiers;
        decoyKey = Scram.utf8(Scram.nonce(random));
        cacheKey = Scram.utf8(Scram.nonce(random));
    }

    /** Replaces the users, and returns whether they have changed. */
    public boolean update(SecurityImage next) {
        if (next.users().equals(image.users())) {
            return false;
        }
        image = next;
        verified.values().removeIf(known -> !known.login().isCurrent().getAsBoolean());
        return true;
    }

    ScramCredential credentialOrDecoy(String user, ScramMechanism mechanism) {
        byte[] unreachable = new byte[mechanism.hashBytes()];
        var decoy = new ScramCredential(
                Passwords.saltOf(Scram.mac(mechanism, decoyKey, user)), unreachable, unreachable, Passwords.ITERATIONS);
        return Objects.requireNonNullElse(image.credential(user, mechanism), decoy);
    }

    /** Accepts a login if the key that the client has proved is that of the credential. */
    ServerExchange.Step decide(
            String user, ScramMechanism mechanism, ScramCredential credential, byte[] provedKey, String message) {
        BooleanSupplier isCurrent = () -> credential.equals(image.credential(user, mechanism));
        return MessageDigest.isEqual(provedKey, credential.storedKey()) && isCurrent.getAsBoolean()
                ? new ServerExchange.Accepted(user, message, ServerExchange.Accepted.NEVER, isCurrent)
                : ServerExchange.Rejected.wrongCredentials(user);
    }

    /**
     * Verifies a password. Fails with a {@link RejectedExecutionException} if too many verifications are waiting.
     *
     * @param fixedUsers the users of the configuration, which hide those with the same name in the metadata
     */
    public CompletableFuture<ServerExchange.Step> verify(
            InetAddress from, String user, String password, Map<String, Secret> fixedUsers) {
        if (password.isEmpty()) {
            return CompletableFuture.completedFuture(ServerExchange.Rejected.wrongCredentials(user));
        }
        Secret fixed = fixedUsers.get(user);
        Verified known = fixed == null
                ? verified.get(user)
                : new Verified(
                        macOf(fixed.value()),
                        new ServerExchange.Accepted(user, "", ServerExchange.Accepted.NEVER, () -> true));
        if (known != null
                && MessageDigest.isEqual(Scram.utf8(known.passwordMac()), Scram.utf8(macOf(password)))
                && known.login().isCurrent().getAsBoolean()) {
            return CompletableFuture.completedFuture(known.login());
        }
        return verifiers
                .submit(from, user, () -> hashAndCompare(user, password))
                .thenApply(step -> fixed == null ? step : ServerExchange.Rejected.wrongCredentials(user));
    }

    private ServerExchange.Step hashAndCompare(String user, String password) {
        for (ScramMechanism mechanism : ScramMechanism.values()) {
            ScramCredential stored = credentialOrDecoy(user, mechanism);
            byte[] key = Passwords.salt(mechanism, password, stored.salt(), stored.iterations())
                    .toCredential()
                    .storedKey();
            if (decide(user, mechanism, stored, key, "") instanceof ServerExchange.Accepted login) {
                verified.put(user, new Verified(macOf(password), login));
                return login;
            }
        }
        return ServerExchange.Rejected.wrongCredentials(user);
    }

    private String macOf(String password) {
        return Scram.base64(Scram.mac(ScramMechanism.SHA_256, cacheKey, password));
    }
}
