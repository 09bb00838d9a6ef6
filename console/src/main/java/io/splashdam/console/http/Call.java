package io.splashdam.console.http;

import io.splashdam.broker.console.Request;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** Gives a handler the parts of its request. The methods throw a {@link Refusal} for invalid input. */
public final class Call {
    private final Request request;
    private final User user;
    private final List<String> pattern;
    private final List<String> path;
    private final Map<String, String> parameters = new HashMap<>();

    Call(Request request, User user, List<String> pattern, List<String> path) {
        this.request = request;
        this.user = user;
        this.pattern = pattern;
        this.path = path;
        for (String pair :
                Objects.requireNonNullElse(request.uri().getRawQuery(), "").split("&", -1)) {
            int equals = pair.indexOf('=');
            if (equals > 0 && equals < pair.length() - 1) {
                parameters.put(
                        pair.substring(0, equals),
                        URLDecoder.decode(pair.substring(equals + 1), StandardCharsets.UTF_8));
            }
        }
    }

    public User user() {
        return user;
    }

    public Request request() {
        return request;
    }

    /** Returns the segment of the path that the pattern has in braces. */
    public String path(String name) {
        return path.get(pattern.indexOf("{" + name + "}"));
    }

    /** Returns a parameter, or an empty text. */
    public String text(String name) {
        return parameters.getOrDefault(name, "");
    }

    /** Returns a parameter that is {@code true} or {@code false}, the default. */
    public boolean isOn(String name) {
        if (!Set.of("", "true", "false").contains(text(name))) {
            throw Refusal.badRequest(name + "=" + text(name) + ": expected true or false.");
        }
        return text(name).equals("true");
    }

    /** Returns a parameter that is a whole number from 0 to {@code max}. */
    public long number(String name, long byDefault, long max) {
        String text = text(name);
        if (text.isEmpty()) {
            return byDefault;
        }
        if (!text.matches("\\d{1,18}") || Long.parseLong(text) > max) {
            throw Refusal.badRequest(name + "=" + text + ": expected a whole number from 0 to " + max + ".");
        }
        return Long.parseLong(text);
    }

    /** Returns the body. Components without {@code @Nullable} are required, and unknown fields are refused. */
    public <T extends Record> T body(Class<T> type) {
        return Json.readStrictly(Objects.requireNonNull(request.body()).array(), type);
    }
}
