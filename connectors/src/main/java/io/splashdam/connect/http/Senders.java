package io.splashdam.connect.http;

import io.splashdam.broker.access.HttpGuard;
import io.splashdam.broker.access.HttpUsers;
import io.splashdam.broker.console.Page;
import io.splashdam.broker.console.Request;
import io.splashdam.pipeline.task.Receiver;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import org.jspecify.annotations.Nullable;

/**
 * Decides who may send records to a source. The server has already refused the requests of web pages. Thread-safe.
 *
 * <pre>
 *   the source has a token     everyone with the token
 *   the broker has logins      the users with WRITE on the topic
 *   otherwise                  programs on this machine
 * </pre>
 */
final class Senders {
    private static final String BEARER = "Bearer ";

    private final Receiver.Context context;
    private final @Nullable String token;
    private final HttpUsers writers;

    Senders(Receiver.Context context, @Nullable String token) {
        this.context = context;
        this.token = token;
        this.writers = token == null ? context.writers() : HttpUsers.EVERYONE;
    }

    /** Returns null if the sender of a request may write. May block for seconds. */
    @Nullable
    Page refusal(Request request) {
        // Local requests need the token too, because a proxy on this machine may not reveal itself.
        if (token != null) {
            return hasToken(request, token)
                    ? null
                    : Page.error(
                            HttpGuard.UNAUTHORIZED,
                            "The token of source " + context.name()
                                    + " is missing or wrong; send the header Authorization: Bearer TOKEN");
        }
        if (writers.isSecured()) {
            HttpGuard.Refusal refusal = HttpGuard.checkLogin(
                    writers,
                    "WRITE on the topic " + context.topic(),
                    request.headers(),
                    request.peer(),
                    request.isTls());
            return refusal == null ? null : Page.error(refusal.status(), refusal.message());
        }
        return HttpGuard.isLocal(request.headers(), request.peer())
                ? null
                : Page.error(
                        Page.FORBIDDEN,
                        "Source " + context.name() + " accepts only requests from its own machine to localhost,"
                                + " without a proxy; give the source a token");
    }

    /** Also accepts the token as the password of any user, because some senders can only be given a URL. */
    private static boolean hasToken(Request request, String token) {
        String header = request.headers().apply("Authorization");
        if (header != null && header.regionMatches(true, 0, BEARER, 0, BEARER.length())) {
            return isEqual(header.substring(BEARER.length()).strip(), token);
        }
        HttpUsers.Login login = HttpGuard.login(header);
        return login != null && isEqual(login.password(), token);
    }

    /** Takes a time that depends only on the length of the given text. */
    private static boolean isEqual(String given, String token) {
        return MessageDigest.isEqual(given.getBytes(StandardCharsets.UTF_8), token.getBytes(StandardCharsets.UTF_8));
    }
}
