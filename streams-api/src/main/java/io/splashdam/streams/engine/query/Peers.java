package io.splashdam.streams.engine.query;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.splashdam.streams.engine.settings.AppSettings;
import java.net.URI;
import java.net.http.HttpRequest;
import java.util.Base64;
import java.util.regex.Pattern;

/**
 * Addresses the HTTP servers of the other instances of an application. Each member of the group can announce an address, and learns
 * the login that is sent there. So that is never the application's own login, but one that may only read the group. Immutable.
 */
final class Peers {
    private static final Pattern LOOPBACK = Pattern.compile("(localhost|127(\\.\\d+){3}|\\[(::1|(0:){7}1)]):\\d+");

    private final String applicationId;

    /** Empty without a login. */
    private final String authorization;

    Peers(AppSettings settings) {
        String user = settings.text("state.server.peer.user");
        byte[] login = (user + ":" + settings.secret("state.server.peer.password")).getBytes(UTF_8);
        this.applicationId = settings.applicationId();
        this.authorization =
                user.isEmpty() ? "" : "Basic " + Base64.getEncoder().encodeToString(login);
    }

    /** Returns a request for a page of the application. Like the servers, it lets no password cross the network without TLS. */
    HttpRequest.Builder request(String server, String page) {
        boolean isPlain = authorization.isEmpty() || LOOPBACK.matcher(server).matches();
        HttpRequest.Builder request = HttpRequest.newBuilder(
                URI.create((isPlain ? "http://" : "https://") + server + "/applications/" + applicationId + page));
        return authorization.isEmpty() ? request : request.header("Authorization", authorization);
    }
}
