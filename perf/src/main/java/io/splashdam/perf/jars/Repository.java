package io.splashdam.perf.jars;

import io.splashdam.shell.CommandFailure;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.URLConnection;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import org.jspecify.annotations.Nullable;

/** Reads files from a Maven repository. Java's system properties for proxies apply. Immutable. */
final class Repository {
    static final String CENTRAL = "https://repo.maven.apache.org/maven2";

    private static final int TIMEOUT_MS = 30_000;

    private final String url;
    private final @Nullable String credentials;

    private Repository(String url, @Nullable String credentials) {
        this.url = url;
        this.credentials = credentials;
    }

    /**
     * Returns the repository at a URL.
     *
     * @param credentials {@code USER:PASSWORD}; null for those in the URL, if it has any
     */
    static Repository at(String url, @Nullable String credentials) {
        if (url.matches("https?://[^/]*/.*@.*")) {
            // The URL is not shown, because the end of its credentials is unknown.
            throw CommandFailure.usage(
                    "the URL in --repository or in Maven's mirror has a '/' before an '@'",
                    "write '/' in a password as %2F, and '@' as %40");
        }
        String withoutUser = url.replaceFirst("//[^/]*@", "//").replaceAll("/+$", "");
        try {
            if (url.matches("(https?|file):/.*")) {
                String inUrl = URI.create(url).getUserInfo();
                return new Repository(withoutUser, credentials != null ? credentials : inUrl);
            }
        } catch (IllegalArgumentException e) {
            // Reported below, without the credentials that the exception's message may contain.
        }
        throw CommandFailure.usage(
                "the repository '" + withoutUser + "' is not a URL", "use one such as --repository " + CENTRAL);
    }

    /** Opens a file of the repository. */
    InputStream open(String path) throws IOException {
        URLConnection connection = URI.create(url + "/" + path).toURL().openConnection();
        connection.setConnectTimeout(TIMEOUT_MS);
        connection.setReadTimeout(TIMEOUT_MS);
        if (connection instanceof HttpURLConnection http) {
            if (credentials != null) {
                byte[] bytes = credentials.getBytes(StandardCharsets.UTF_8);
                http.setRequestProperty(
                        "Authorization", "Basic " + Base64.getEncoder().encodeToString(bytes));
            }
            if (http.getResponseCode() != HttpURLConnection.HTTP_OK) {
                throw new IOException("HTTP status " + http.getResponseCode());
            }
        }
        return connection.getInputStream();
    }

    /** Returns the URL without credentials. */
    @Override
    public String toString() {
        return url;
    }
}
