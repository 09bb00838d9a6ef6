package io.splashdam.app.guide;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Keeps the examples of pages without their prose, in files that {@link Examples} runs like pages. */
public final class FrozenExamples {
    private static final String EXTENSION = ".examples";

    private FrozenExamples() {}

    /** Everything that decides whether an example passes. */
    private record Content(
            String mark, String shared, String code, Map<String, String> files, Map<String, String> shown) {
        Content(Example example) {
            this(example.mark(), example.shared(), example.code(), example.files(), example.shown());
        }
    }

    /** Writes a file below {@code target} for each page that has examples, at the path that it has below {@code root}. */
    public static void freeze(List<Path> pages, Path root, Path target) throws IOException {
        for (Path page : pages) {
            List<Example> examples = read(page);
            if (!examples.isEmpty()) {
                Path file = target.resolve(root.relativize(page).toString().replaceFirst("\\.md$", EXTENSION));
                Files.createDirectories(file.getParent());
                Files.writeString(file, text(examples));
            }
        }
    }

    /** Returns each example below {@code frozen} that no page has, once, as an argument for {@link Examples}. */
    public static List<String> notIn(List<Path> pages, Path frozen) throws IOException {
        Set<Content> covered = new HashSet<>();
        for (Path page : pages) {
            read(page).forEach(example -> covered.add(new Content(example)));
        }
        List<String> others = new ArrayList<>();
        try (Stream<Path> files = Files.walk(frozen)) {
            for (Path file : files.filter(each -> each.toString().endsWith(EXTENSION))
                    .sorted()
                    .toList()) {
                for (Example example : read(file)) {
                    if (covered.add(new Content(example))) {
                        others.add(file + "#" + example.line());
                    }
                }
            }
        }
        return others;
    }

    private static List<Example> read(Path page) throws IOException {
        return Page.parse(page, Files.readString(page));
    }

    private static String text(List<Example> examples) {
        List<String> parts = new ArrayList<>();
        String section = "";
        String shared = "";
        Map<String, String> files = Map.of();
        for (Example example : examples) {
            if (!example.section().equals(section)) {
                parts.add("# " + example.section() + "\n");
            }
            for (var file : new TreeMap<>(example.files()).entrySet()) {
                if (!file.getValue().equals(files.get(file.getKey()))) {
                    parts.add(block("file " + file.getKey(), "", file.getValue()));
                }
            }
            boolean isShared = example.mark().equals("shared");
            if (!isShared && !example.shared().equals(shared)) {
                parts.add("<!-- example: shared\n" + example.shared() + "-->\n");
            }
            parts.add(block(example.mark(), "java", example.code()));
            new TreeMap<>(example.shown())
                    .forEach((language, shown) ->
                            parts.add(block(language.equals("console") ? "commands" : "", language, shown)));
            section = example.section();
            shared = isShared ? example.code() : example.shared();
            files = example.files();
        }
        return String.join("\n", parts);
    }

    private static String block(String mark, String language, String text) {
        return (mark.isEmpty() ? "" : "<!-- example: " + mark + " -->\n") + "```" + language + "\n" + text + "```\n";
    }
}
