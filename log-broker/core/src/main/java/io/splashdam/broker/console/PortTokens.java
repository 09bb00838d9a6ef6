package io.splashdam.broker.console;

import io.splashdam.broker.access.HttpGuard;
import io.splashdam.broker.access.HttpUsers;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Protects the pages of a port that is exposed for a webhook. Without logins, they require the token of one of its sources. The
 * address of a client does not count, because a proxy looks like a local client. Thread-safe.
 */
final class PortTokens {
    private final Map<String, String> bySource = new ConcurrentHashMap<>();

    /** Adds tokens. A token is never removed, because the port stays exposed when its source stops. */
    void putAll(Map<String, String> tokens) {
        bySource.putAll(tokens);
    }

    /** Returns true if a page with these users requires a token. */
    boolean protect(HttpUsers users) {
        return !bySource.isEmpty() && !users.requiresLogin();
    }

    /** Returns null if a page with these users requires no token, or if the request has one. */
    @Nullable
    Page refusal(Request request, HttpUsers users) {
        if (!protect(users) || hasToken(request)) {
            return null;
        }
        return Page.refusal(
                request,
                HttpGuard.UNAUTHORIZED,
                "This port receives webhooks, so its pages require the token of a source, or the secret of a source without a token;"
                        + " send the header Authorization: Bearer TOKEN, or give it to a browser as the password of any user");
    }

    private boolean hasToken(Request request) {
        String header = request.headers().apply("Authorization");
        HttpUsers.Login login = HttpGuard.login(header);
        String given = login == null ? HttpGuard.bearerToken(header) : login.password();
        return given != null && bySource.values().stream().anyMatch(token -> HttpGuard.isToken(given, token));
    }
}
