package io.splashdam.server.sasl;

import io.splashdam.broker.config.security.OAuthConfig;
import io.splashdam.broker.config.setting.ConfigException;
import io.splashdam.server.sasl.ServerExchange.Accepted;
import io.splashdam.server.sasl.ServerExchange.Rejected;
import io.splashdam.server.sasl.ServerExchange.Step;
import java.net.InetAddress;
import java.time.InstantSource;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledExecutorService;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jose4j.jwa.AlgorithmConstraints;
import org.jose4j.jwt.JwtClaims;
import org.jose4j.jwt.MalformedClaimException;
import org.jose4j.jwt.NumericDate;
import org.jose4j.jwt.consumer.ErrorCodes;
import org.jose4j.jwt.consumer.InvalidJwtException;
import org.jose4j.jwt.consumer.JwtConsumer;
import org.jose4j.jwt.consumer.JwtConsumerBuilder;
import org.jose4j.keys.resolvers.JwksVerificationKeyResolver;
import org.jose4j.lang.UnresolvableKeyException;

/**
 * Implements the server's side of OAUTHBEARER (RFC 7628, KIP-768) for JSON Web Tokens that are signed with a public-key
 * algorithm. Keys and URLs in a token are ignored, and so are SASL extensions. Thread-safe: all logins share one object.
 */
public final class BearerTokens {
    private static final int MAX_MESSAGE_CHARS = 64 << 10;
    private static final Pattern HEADER = Pattern.compile("[ny],(?:a=([^,]*))?,\\x01");
    private static final Pattern TOKEN =
            Pattern.compile("\\x01auth=(?i:bearer) ++([\\w=-]++\\.[\\w=-]++\\.[\\w=-]*+)\\x01");
    private static final AlgorithmConstraints ALGORITHMS = new AlgorithmConstraints(
            AlgorithmConstraints.ConstraintType.PERMIT,
            "RS256",
            "RS384",
            "RS512",
            "PS256",
            "PS384",
            "PS512",
            "ES256",
            "ES384",
            "ES512",
            "EdDSA");
    private static final Rejected UNKNOWN_KEY = new Rejected("", "the token is not signed with a key of the issuer");
    private static final Rejected EXPIRED = new Rejected("", "the token has expired");

    private final OAuthConfig config;
    private final SigningKeys keys;
    private final Verifiers verifiers;
    private final InstantSource clock;

    /**
     * Reads the issuer's keys, which blocks.
     *
     * @throws ConfigException if they cannot be read
     */
    public BearerTokens(
            OAuthConfig config, Verifiers verifiers, ScheduledExecutorService background, InstantSource clock) {
        this.config = config;
        this.verifiers = verifiers;
        this.clock = clock;
        keys = new SigningKeys(config, background, clock);
    }

    /** Processes the only message of a login, as {@link ServerExchange#evaluate} does. */
    public CompletableFuture<Step> evaluate(InetAddress from, String message) {
        Matcher header = HEADER.matcher(message);
        Matcher token = TOKEN.matcher(message);
        if (message.length() > MAX_MESSAGE_CHARS || !header.lookingAt() || !token.find()) {
            return CompletableFuture.completedFuture(Rejected.MALFORMED);
        }
        String identity = Scram.unescape(Objects.requireNonNullElse(header.group(1), ""));
        return verifiers
                .submit(from, "", () -> verify(token.group(1), identity))
                .thenCompose(step -> step.equals(UNKNOWN_KEY)
                        ? keys.refreshSoon().thenApply(done -> verify(token.group(1), identity))
                        : CompletableFuture.completedFuture(step));
    }

    private Step verify(String token, String identity) {
        long nowMs = clock.millis();
        try {
            JwtClaims claims = consumer(nowMs).processToClaims(token);
            String user = claims.getStringClaimValue(config.userClaim());
            if (user == null || user.isBlank()) {
                return new Rejected("", "the token has no claim " + config.userClaim());
            }
            long expiryMs = claims.getExpirationTime().getValueInMillis() + config.clockSkewSeconds() * 1000L;
            return identity.isEmpty() || identity.equals(user)
                    ? new Accepted(user, "", expiryMs, () -> true)
                    : Rejected.otherIdentity(user);
        } catch (InvalidJwtException e) {
            return rejection(e);
        } catch (MalformedClaimException e) {
            return Rejected.MALFORMED;
        }
    }

    private JwtConsumer consumer(long nowMs) {
        return new JwtConsumerBuilder()
                .setJwsAlgorithmConstraints(ALGORITHMS)
                .setVerificationKeyResolver(new JwksVerificationKeyResolver(keys.current()))
                .setExpectedIssuer(config.issuer())
                .setExpectedAudience(config.audiences().toArray(String[]::new))
                .setRequireExpirationTime()
                .setAllowedClockSkewInSeconds(config.clockSkewSeconds())
                .setEvaluationTime(NumericDate.fromMilliseconds(nowMs))
                .build();
    }

    /** The message of the exception is not used, because it contains the token. */
    private static Rejected rejection(InvalidJwtException failure) {
        if (failure.getCause() instanceof UnresolvableKeyException) {
            return UNKNOWN_KEY;
        }
        if (failure.hasErrorCode(ErrorCodes.ISSUER_INVALID) || failure.hasErrorCode(ErrorCodes.ISSUER_MISSING)) {
            return new Rejected("", "the token does not have the expected issuer");
        }
        if (failure.hasErrorCode(ErrorCodes.AUDIENCE_INVALID) || failure.hasErrorCode(ErrorCodes.AUDIENCE_MISSING)) {
            return new Rejected("", "the token does not have the expected audience");
        }
        return failure.hasExpired()
                ? EXPIRED
                : new Rejected("", "the signature or the period of validity of the token is not acceptable");
    }
}
