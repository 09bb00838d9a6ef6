package io.splashdam.app.guide;

import java.nio.file.Path;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A block of Java in a page.
 *
 * @param section the anchor of the heading above the block
 * @param mark the text of the comment before the block, or an empty string
 * @param shared the code that precedes a fragment
 * @param files the contents of the input files by name
 * @param shown the following blocks {@code output}, {@code records} and {@code console} by language
 */
record Example(
        Path page,
        int line,
        String section,
        String mark,
        String shared,
        String code,
        Map<String, String> files,
        Map<String, String> shown) {
    private static final Pattern CLASS = Pattern.compile("(?m)^public (?:final )?class (\\w+)");
    private static final Pattern IMPORT = Pattern.compile("(?m)^import .*\n");
    private static final String IMPORTS = """
            java.nio.file.* java.time.* java.util.* java.util.concurrent.* org.apache.kafka.common.serialization.*
            ~broker.Splashdam ~streams.* ~streams.embedded.* ~streams.errors.* ~streams.kstream.* ~streams.serde.*
            ~streams.state.* ~streams.processor.StateStore ~streams.processor.PunctuationType ~streams.processor.api.*
            ~streams.processor.api.Record ~schemas.serde.* ~pipeline.* ~pipeline.connector.* ~connect.file.* ~connect.format.*
            ~connect.http.* ~connect.jdbc.*
            """.replace("~", "io.splashdam.").replaceAll("\\S+", "import $0;");

    /** Returns a package for this example alone. The messages of the compiler contain it. */
    String packageName() {
        Path name = page.subpath(Math.max(0, page.getNameCount() - 2), page.getNameCount());
        return "page_" + name.toString().replaceAll("\\W", "_") + "_line_" + line;
    }

    String className() {
        return CLASS.matcher(code)
                .results()
                .map(found -> found.group(1))
                .findFirst()
                .orElse("Fragment");
    }

    /** Returns a source file. Its method {@code main} returns a topology if the page shows records. */
    String source() {
        String head = "package " + packageName() + ";";
        if (CLASS.matcher(code).find()) {
            return head + code;
        }
        var imports = IMPORT.matcher(shared + code);
        return head + IMPORTS + imports.results().map(MatchResult::group).collect(Collectors.joining())
                + "public class Fragment { public static Topology main(String[] args) throws Exception {\n"
                + imports.replaceAll("")
                + (shown.containsKey("records") ? "return builder.build(); }}" : "return null; }}");
    }

    @Override
    public String toString() {
        return page + ":" + line + " #" + section;
    }
}
