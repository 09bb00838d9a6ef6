package io.splashdam.connect.internal.http.source;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import io.splashdam.broker.access.HttpGuard;
import io.splashdam.connect.internal.parse.ObjectFields;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;

/**
 * Verifies the HMAC-SHA256 of a request. Immutable.
 *
 * <pre>
 *              header                                 signed bytes
 *   GITHUB     X-Hub-Signature-256: sha256=HEX        BODY
 *   STRIPE     Stripe-Signature: t=TIME,v1=HEX,…      TIME.BODY
 *   STANDARD   webhook-signature: v1,BASE64 …         ID.TIME.BODY, with webhook-id and webhook-timestamp
 * </pre>
 */
public final class SignatureCheck {
    /** The default of the libraries of Stripe and Standard Webhooks. A retry has a new time. */
    private static final long TOLERANCE_SECONDS = 300;

    private static final String ALGORITHM = "HmacSHA256";
    private static final String SECRET_PREFIX = "whsec_";

    private final Scheme scheme;
    private final String secret;
    private final List<SecretKeySpec> keys;

    /** Specifies how a sender signs its requests. */
    public enum Scheme {
        GITHUB,
        STRIPE,
        STANDARD
    }

    /**
     * Holds what the headers of a request say.
     *
     * @param prefix the signed text before the body
     * @param time seconds since 1970; null if the scheme has no time
     * @param signatures a sender has several while it changes its secret
     */
    private record Claim(String prefix, @Nullable String time, List<String> signatures) {}

    /** See {@code HttpSource.withSignature}. */
    public SignatureCheck(Scheme scheme, @Nullable String secret) {
        this(scheme, secret, null);
    }

    private SignatureCheck(Scheme scheme, @Nullable String secret, @Nullable String previous) {
        if (secret == null || secret.isBlank()) {
            throw new IllegalArgumentException("secret is empty; expected the signing secret of the webhook");
        }
        this.scheme = scheme;
        this.secret = secret.strip();
        this.keys = previous == null || previous.isBlank()
                ? List.of(keyOf(scheme, this.secret))
                : List.of(keyOf(scheme, this.secret), keyOf(scheme, previous.strip()));
    }

    private static SecretKeySpec keyOf(Scheme scheme, String secret) {
        return new SecretKeySpec(scheme == Scheme.STANDARD ? standardKey(secret) : secret.getBytes(UTF_8), ALGORITHM);
    }

    /** Returns a copy that also accepts another secret, unless that is null or blank. */
    public SignatureCheck withPrevious(@Nullable String previous) {
        return new SignatureCheck(scheme, secret, previous);
    }

    /** Returns the secret as the sender shows it. */
    public String secret() {
        return secret;
    }

    /** The key is Base64 with an optional prefix. Some senders use the bytes of a plain text instead. */
    private static byte[] standardKey(String secret) {
        int prefix = secret.indexOf(SECRET_PREFIX);
        byte[] decoded = base64OrNothing(prefix < 0 ? secret : secret.substring(prefix + SECRET_PREFIX.length()));
        if (decoded.length == 0 && prefix >= 0) {
            throw new IllegalArgumentException(
                    "secret is not Base64 after whsec_; copy the whole signing secret of the webhook");
        }
        return decoded.length == 0 ? secret.getBytes(UTF_8) : decoded;
    }

    private static byte[] base64OrNothing(String text) {
        try {
            return Base64.getDecoder().decode(text);
        } catch (IllegalArgumentException e) {
            return new byte[0];
        }
    }

    /** Returns normally if a request has a recent signature of one of these bodies. */
    void verify(Function<String, @Nullable String> headers, List<byte[]> bodies, long nowMs) throws RefusedRequest {
        Claim claim = switch (scheme) {
            case GITHUB -> new Claim("", null, valuesIn(required(headers, "X-Hub-Signature-256"), ",", "sha256="));
            case STRIPE -> ofStripe(required(headers, "Stripe-Signature"));
            case STANDARD -> ofStandard(headers, familyOf(headers));
        };
        if (keys.stream().noneMatch(key -> bodies.stream().anyMatch(body -> isSigned(claim, body, key)))) {
            throw refusal(
                    "the signature is wrong; give the source the secret of this webhook, and let no proxy change the body");
        }
        if (claim.time() != null && !isRecent(claim.time(), nowMs)) {
            throw refusal("the time of the signature is more than " + TOLERANCE_SECONDS
                    + " s from that of the source; sign the request again, or correct the clocks");
        }
    }

    /** Returns the id that stays the same when the sender repeats a delivery, or null. */
    @Nullable
    String deliveryId(Function<String, @Nullable String> headers, byte[] json) {
        return switch (scheme) {
            case GITHUB -> headers.apply("X-GitHub-Delivery");
            case STRIPE -> idOfEvent(json);
            case STANDARD -> headers.apply(familyOf(headers) + "id");
        };
    }

    private static @Nullable String idOfEvent(byte[] json) {
        var fields = new ObjectFields();
        boolean isObject = fields.open(json);
        while (isObject && fields.next()) {
            if (fields.name().equals("id") && !fields.isEmpty()) {
                return fields.value();
            }
        }
        return null;
    }

    private static String familyOf(Function<String, @Nullable String> headers) {
        return headers.apply("svix-signature") == null ? "webhook-" : "svix-";
    }

    private static Claim ofStripe(String header) {
        String time = valuesIn(header, ",", "t=").stream().findFirst().orElse("");
        return new Claim(time + ".", time, valuesIn(header, ",", "v1="));
    }

    private static Claim ofStandard(Function<String, @Nullable String> headers, String family) throws RefusedRequest {
        List<String> signatures = valuesIn(required(headers, family + "signature"), " ", "v1,");
        String time = required(headers, family + "timestamp");
        return new Claim(required(headers, family + "id") + "." + time + ".", time, signatures);
    }

    private static String required(Function<String, @Nullable String> headers, String name) throws RefusedRequest {
        String value = headers.apply(name);
        if (value == null) {
            throw refusal("the header " + name
                    + " is missing; let the sender sign its requests with the secret of the source");
        }
        return value;
    }

    /** Returns the rest of each element that begins with a label. Elements of other versions of a scheme are ignored. */
    private static List<String> valuesIn(String header, String separator, String label) {
        return Stream.of(header.split(separator, -1))
                .map(String::strip)
                .filter(element -> element.startsWith(label))
                .map(element -> element.substring(label.length()))
                .toList();
    }

    /** The time of the comparison does not depend on the expected signature. */
    private boolean isSigned(Claim claim, byte[] body, SecretKeySpec key) {
        byte[] hmac = hmac(claim.prefix(), body, key);
        String expected = scheme == Scheme.STANDARD
                ? Base64.getEncoder().encodeToString(hmac)
                : HexFormat.of().formatHex(hmac);
        return claim.signatures().stream()
                .anyMatch(given -> MessageDigest.isEqual(expected.getBytes(ISO_8859_1), given.getBytes(ISO_8859_1)));
    }

    private static byte[] hmac(String prefix, byte[] body, SecretKeySpec key) {
        try {
            Mac mac = Mac.getInstance(ALGORITHM);
            mac.init(key);
            // The server gives one character for each byte of a header.
            mac.update(prefix.getBytes(ISO_8859_1));
            return mac.doFinal(body);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("Expected the JDK to support " + ALGORITHM + ", but it does not", e);
        }
    }

    private static boolean isRecent(String seconds, long nowMs) {
        return seconds.matches("\\d{1,18}") && Math.abs(Long.parseLong(seconds) - nowMs / 1000) <= TOLERANCE_SECONDS;
    }

    private static RefusedRequest refusal(String reason) {
        return new RefusedRequest(HttpGuard.UNAUTHORIZED, reason);
    }
}
