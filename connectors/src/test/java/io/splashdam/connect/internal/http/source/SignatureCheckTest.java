package io.splashdam.connect.internal.http.source;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.connect.internal.http.source.SignatureCheck.Scheme;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class SignatureCheckTest {
    private static final String VALID = "valid";
    private static final String WRONG = "the signature is wrong";

    /** The example of GitHub's page "Validating webhook deliveries". */
    private static final Delivery GITHUB = new Delivery(
            Scheme.GITHUB,
            "It's a Secret to Everybody",
            "Hello, World!",
            0,
            Map.of("X-Hub-Signature-256", "sha256=757107ea0eb2509fc211221cce984b8a37570b6d7586c22c46f4379c8b043e17"));

    /** Stripe publishes no example with its secret. This value was calculated with Python's {@code hmac}. */
    private static final String STRIPE_HMAC = "248a374f50f943a28b0f6ab50faf9a7e7e29b710fa26df9fb1618b9bf8ea9c9a";

    private static final Delivery STRIPE = new Delivery(
            Scheme.STRIPE,
            "whsec_test_secret",
            "{\"id\":\"evt_1\"}",
            1_700_000_000,
            Map.of("Stripe-Signature", "t=1700000000,v1=" + STRIPE_HMAC));

    private static final String STANDARD_HMAC = "g0hM9SsE+OTPJTGt/tmIKtSyZlE3uFJELVlNIOLJ1OE=";

    /** The example of the libraries of Standard Webhooks. */
    private static final Delivery STANDARD = new Delivery(
            Scheme.STANDARD,
            "whsec_" + "MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw",
            "{\"test\": 2432232314}",
            1_614_265_330,
            Map.of(
                    "webhook-id",
                    "msg_p5jXN8AQM9LWM0D4loKWxJek",
                    "webhook-timestamp",
                    "1614265330",
                    "webhook-signature",
                    "v1," + STANDARD_HMAC));

    /** The example of Svix's page about manual verification. */
    private static final Delivery SVIX = new Delivery(
            Scheme.STANDARD,
            "whsec_" + "plJ3nmyCDGBKInavdOK15jsl",
            "{\"event_type\":\"ping\",\"data\":{\"success\":true}}",
            1_731_705_121,
            Map.of(
                    "svix-id",
                    "msg_loFOjxBNrRLzqYUf",
                    "svix-timestamp",
                    "1731705121",
                    "svix-signature",
                    "v1,rAvfW3dJ/X/qxhsaXPOyyCGmRKsaKWcsNccKXlIktD0="));

    record Delivery(Scheme scheme, String secret, String body, long seconds, Map<String, String> headers) {
        String verdict(String ofSource, String received, long delaySeconds) {
            try {
                new SignatureCheck(scheme, ofSource)
                        .verify(headers::get, List.of(received.getBytes(UTF_8)), (seconds + delaySeconds) * 1000);
                return VALID;
            } catch (RefusedRequest e) {
                return e.getMessage();
            }
        }

        String verdictWith(String header, String value) {
            Map<String, String> changed = new HashMap<>(headers);
            changed.put(header, value);
            return new Delivery(scheme, secret, body, seconds, changed).verdict(secret, body, 0);
        }
    }

    static List<Delivery> deliveries() {
        return List.of(GITHUB, STRIPE, STANDARD, SVIX);
    }

    @ParameterizedTest
    @MethodSource("deliveries")
    void onlyTheSignedBodyWithTheRightSecretIsValid(Delivery sent) {
        assertThat(sent.verdict(sent.secret(), sent.body(), 0)).isEqualTo(VALID);
        assertThat(sent.verdict(sent.secret(), sent.body() + "\n", 0)).startsWith(WRONG);
        assertThat(sent.verdict("another secret", sent.body(), 0)).startsWith(WRONG);
    }

    @ParameterizedTest
    @MethodSource("deliveries")
    void eachHeaderIsRequiredAndMustBeComplete(Delivery sent) {
        sent.headers().forEach((header, value) -> {
            assertThat(sent.verdictWith(header, null)).contains(" is missing");
            for (int length = 0; length < value.length(); length++) {
                assertThat(sent.verdictWith(header, value.substring(0, length))).startsWith(WRONG);
            }
        });
    }

    @Test
    void aSignedTimeMayDifferByFiveMinutes() {
        for (Delivery sent : List.of(STRIPE, STANDARD)) {
            for (int sign : List.of(1, -1)) {
                assertThat(sent.verdict(sent.secret(), sent.body(), sign * 300L))
                        .isEqualTo(VALID);
                assertThat(sent.verdict(sent.secret(), sent.body(), sign * 301L))
                        .contains("more than 300 s");
            }
        }
    }

    @Test
    void oneOfSeveralSignaturesSufficesButOtherVersionsDoNot() {
        assertThat(STRIPE.verdictWith("Stripe-Signature", "t=1700000000,v1=00,v1=" + STRIPE_HMAC + ",v0=00"))
                .isEqualTo(VALID);
        assertThat(STRIPE.verdictWith("Stripe-Signature", "t=1700000000,v0=" + STRIPE_HMAC))
                .startsWith(WRONG);
        assertThat(STRIPE.verdictWith("Stripe-Signature", "t=1700000001,t=1700000000,v1=" + STRIPE_HMAC))
                .startsWith(WRONG);
        assertThat(STANDARD.verdictWith("webhook-signature", "v1,AA v1a,AA v1," + STANDARD_HMAC))
                .isEqualTo(VALID);
        assertThat(STANDARD.verdictWith("webhook-signature", "v2," + STANDARD_HMAC))
                .startsWith(WRONG);
    }

    @Test
    void thePrefixOfAStandardSecretIsOptional() {
        assertThat(STANDARD.verdict(STANDARD.secret().replace("whsec_", ""), STANDARD.body(), 0))
                .isEqualTo(VALID);
    }
}
