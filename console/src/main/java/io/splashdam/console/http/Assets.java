package io.splashdam.console.http;

import io.splashdam.broker.console.Page;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Serves the files of the frontend from the class path. Thread-safe. */
public final class Assets {
    private static final Pattern FILE = Pattern.compile("/web/(?:[a-z]+/)?[a-z-]+\\.(html|js|css|svg)");
    private static final Map<String, String> TYPES =
            Map.of("html", "text/html", "js", "text/javascript", "css", "text/css", "svg", "image/svg+xml");

    /** Returns the file with this path, or throws a {@link Refusal}. */
    public Page page(String path) {
        Matcher file = FILE.matcher(path.equals("/") ? "/web/index.html" : path);
        try (InputStream in =
                file.matches() ? Assets.class.getResourceAsStream("/io/splashdam/console" + file.group()) : null) {
            if (in == null) {
                throw Refusal.notFound("There is no file at " + path + ".");
            }
            return Page.of(
                    Objects.requireNonNull(TYPES.get(file.group(1))),
                    new String(in.readAllBytes(), StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
