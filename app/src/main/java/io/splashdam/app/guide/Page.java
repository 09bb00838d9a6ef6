package io.splashdam.app.guide;

import java.io.IOException;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Finds the examples in a Markdown file, and refuses blocks that would not be checked. */
final class Page {
    private static final Pattern PART = Pattern.compile(
            "(?ms)^#+ (?<heading>[^\n]*)|^<!-- example: shared\n(?<hidden>.*?)^-->"
                    + "|^(?: *<!-- example: (?<mark>[^\n]*) -->\n+)?(?<indent> *)```(?<language>\\w*)[^\n]*\n(?<text>.*?)^ *```");
    private static final Pattern ANY_JAVA_FENCE = Pattern.compile("(?i)(```|~~~) *java\\b");
    private static final String COMMANDS = "<!-- example: commands -->";
    private static final Pattern PORT = Pattern.compile("\\b(8080|9092)\\b");

    private final List<Example> examples = new ArrayList<>();
    private final Map<String, String> files = new HashMap<>();
    private final Path path;
    private String section = "";
    private String shared = "";
    private @Nullable Example current;

    private Page(Path path) {
        this.path = path;
    }

    /** Returns the examples of a page, ready to run. */
    static List<Example> examples(Path path) throws IOException {
        String text = Files.readString(path);
        return parse(path, text.contains(COMMANDS) ? withFreePorts(text) : text);
    }

    /** Returns the examples as the content of a page shows them. */
    static List<Example> parse(Path path, String content) {
        String text = content.replace("\r", "");
        Page page = new Page(path);
        for (Matcher part = PART.matcher(text); part.find(); ) {
            page.add(part, 1 + (int) text.substring(0, part.start()).lines().count());
        }
        require(
                ANY_JAVA_FENCE.matcher(text).results().count() == page.examples.size(),
                path + ": begin each block of Java with a line ```java");
        for (Example example : page.examples) {
            require(
                    example.mark().matches(example.shown().isEmpty() ? "silent|compile|shared|from .+" : "|warns"),
                    example + ": show its output or records, or else mark it as silent, compile, shared or from PATH");
        }
        return page.examples;
    }

    /** Replaces the ports on which the services of pages listen. */
    private static String withFreePorts(String text) throws IOException {
        try (var http = new ServerSocket(0);
                var kafka = new ServerSocket(0)) {
            return PORT.matcher(text)
                    .replaceAll(port -> String.valueOf((port.group().equals("8080") ? http : kafka).getLocalPort()));
        }
    }

    private void add(Matcher part, int line) {
        if (part.group("heading") != null) {
            section = part.group("heading")
                    .toLowerCase(Locale.ROOT)
                    .replaceAll("[^\\w -]", "")
                    .replace(' ', '-');
            current = null;
        } else if (part.group("hidden") != null) {
            shared = part.group("hidden");
        } else {
            String text = part.group("text").replaceAll("(?m)^" + part.group("indent"), "");
            addBlock(line, Objects.requireNonNullElse(part.group("mark"), ""), part.group("language"), text);
        }
    }

    private void addBlock(int line, String mark, String language, String text) {
        if (language.equals("java")) {
            boolean isShared = mark.equals("shared");
            current = new Example(
                    path, line, section, mark, isShared ? "" : shared, text, Map.copyOf(files), new HashMap<>());
            examples.add(current);
            shared = isShared ? text : shared;
        } else if (mark.startsWith("file ")) {
            files.put(mark.substring("file ".length()), text);
        } else if (language.matches("output|records") || (language.equals("console") && mark.equals("commands"))) {
            require(
                    current != null && current.shown().put(language, text) == null,
                    path + ":" + line + ": this block follows no block of Java");
        }
    }

    private static void require(boolean condition, String message) {
        if (!condition) {
            throw new IllegalArgumentException(message);
        }
    }
}
