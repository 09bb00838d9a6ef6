package io.splashdam.connect.internal.http.source;

import io.splashdam.broker.access.HttpGuard;
import io.splashdam.broker.access.HttpUsers;
import io.splashdam.broker.console.Page;
import io.splashdam.broker.console.Request;
import io.splashdam.pipeline.internal.task.Receiver;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Decides who may send records to a source. Unless the source has a secret, the server has already refused the requests of web
 * pages. Thread-safe.
 *
 * <pre>
 *   the source has a secret    everyone with the token, a valid signature, or both if it has both
 *   the broker has logins      the users with WRITE on the topic
 *   otherwise                  programs on this machine
 * </pre>
 */
public final class Senders {
    private static final Pattern TOKEN_IN_QUERY = Pattern.compile("(?:^|&)access_token=([^&]*)");

    private final Receiver.Context context;
    private final @Nullable String token;
    private final @Nullable SignatureCheck signature;
    private final InstantSource clock;
    private final HttpUsers writers;

    public Senders(
            Receiver.Context context, @Nullable String token, @Nullable SignatureCheck signature, InstantSource clock) {
        this.context = context;
        this.token = token;
        this.signature = signature;
        this.clock = clock;
        this.writers = hasSecret() ? HttpUsers.EVERYONE : context.writers();
    }

    boolean hasSecret() {
        return token != null || signature != null;
    }

    /** Returns normally if the source requires no signature, or the request has a valid one. */
    void verifySignature(Request request, Body body) throws RefusedRequest {
        if (signature != null) {
            signature.verify(request.headers(), body.signable(), clock.millis());
        }
    }

    /** Returns the id that the signature scheme gives to a delivery, or null. */
    @Nullable
    String deliveryId(Request request, byte[] json) {
        return signature == null ? null : signature.deliveryId(request.headers(), json);
    }

    /** Returns null if the sender of a request may write, subject to {@link #verifySignature}. May block for seconds. */
    @Nullable
    Page refusal(Request request) {
        // Local requests need the secret too, because a proxy on this machine may not reveal itself.
        if (hasSecret()) {
            return token == null ? null : refusalOfToken(request, token);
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
                                + " without a proxy; give the source a token or a signature");
    }

    /** Also accepts the token as the password of any user, because some senders can only be given a URL. */
    private @Nullable Page refusalOfToken(Request request, String token) {
        if (HttpGuard.isToken(bearerToken(request), token)) {
            return null;
        }
        HttpUsers.Login login = HttpGuard.login(request.headers().apply("Authorization"));
        if (login == null || !HttpGuard.isToken(login.password(), token)) {
            return Page.error(
                    HttpGuard.UNAUTHORIZED,
                    "The token of source " + context.name()
                            + " is missing or wrong; send the header Authorization: Bearer TOKEN");
        }
        // A browser adds a password that it has remembered, also to the requests of other web sites.
        HttpGuard.Refusal foreign = HttpGuard.checkOrigin(request.headers(), false);
        return foreign == null ? null : Page.error(foreign.status(), foreign.message());
    }

    /** Returns the token in the header or in the query (RFC 6750), or an empty text. CloudEvents requires both forms. */
    private static String bearerToken(Request request) {
        String inHeader = HttpGuard.bearerToken(request.headers().apply("Authorization"));
        if (inHeader != null) {
            return inHeader;
        }
        Matcher inQuery =
                TOKEN_IN_QUERY.matcher(Objects.requireNonNullElse(request.uri().getRawQuery(), ""));
        return inQuery.find() ? URLDecoder.decode(inQuery.group(1).replace("+", "%2B"), StandardCharsets.UTF_8) : "";
    }
}
