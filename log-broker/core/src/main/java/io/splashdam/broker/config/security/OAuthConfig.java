package io.splashdam.broker.config.security;

import io.splashdam.broker.config.setting.Endpoint;
import io.splashdam.broker.config.setting.Setting;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.List;

/**
 * Holds the {@code sasl.oauthbearer.*} settings of a listener (KIP-768).
 *
 * @param keys the address of the issuer's signing keys (JWKS)
 * @param userClaim the claim that contains the user name
 */
public record OAuthConfig(
        URI keys, long refreshMs, String issuer, List<String> audiences, String userClaim, int clockSkewSeconds) {
    static OAuthConfig of(ListenerScope scope) {
        for (Setting setting : List.of(
                AuthenticationSettings.JWKS_URL, AuthenticationSettings.ISSUER, AuthenticationSettings.AUDIENCE)) {
            if (scope.text(setting).isEmpty()) {
                throw scope.invalid(
                        setting,
                        "OAUTHBEARER cannot verify tokens without it; set the value of your identity provider");
            }
        }
        return new OAuthConfig(
                keys(scope),
                scope.int64(AuthenticationSettings.JWKS_REFRESH_MS),
                scope.text(AuthenticationSettings.ISSUER),
                scope.list(AuthenticationSettings.AUDIENCE),
                scope.text(AuthenticationSettings.SUBJECT_CLAIM),
                scope.int32(AuthenticationSettings.CLOCK_SKEW_SECONDS));
    }

    private static URI keys(ListenerScope scope) {
        URI url;
        try {
            url = new URI(scope.text(AuthenticationSettings.JWKS_URL));
        } catch (URISyntaxException e) {
            throw scope.invalid(AuthenticationSettings.JWKS_URL, "expected an https or file URL");
        }
        boolean isSafe = switch (String.valueOf(url.getScheme())) {
            case "https" -> true;
            case "file" -> url.getAuthority() == null;
            case "http" ->
                scope.bool(AuthenticationSettings.ALLOW_UNENCRYPTED)
                        || Endpoint.isLoopback(String.valueOf(url.getHost()));
            default -> false;
        };
        if (!isSafe) {
            throw scope.invalid(
                    AuthenticationSettings.JWKS_URL,
                    "expected an https or file URL; http requires sasl.allow.unencrypted=true");
        }
        return url;
    }
}
