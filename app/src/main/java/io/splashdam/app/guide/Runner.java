package io.splashdam.app.guide;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.splashdam.streams.Topology;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.PrintStream;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.spi.ToolProvider;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.kafka.common.utils.Utils;

/** The process that {@link Examples} starts. It empties its working directory after each example. */
final class Runner {
    private static final PrintStream REPORT = new PrintStream(System.out, true, UTF_8);

    private Runner() {}

    public static void main(String[] pages) throws IOException {
        if (workingFiles().length > 0) {
            throw new IllegalStateException("Expected an empty working directory; start " + Examples.class.getName());
        }
        List<Example> examples = new ArrayList<>();
        for (String page : pages) {
            // A page may be followed by #SECTION, or by #LINE for one example.
            String[] parts = page.split("(?<=\\.md|\\.examples)#", 2);
            Page.examples(Path.of(parts[0])).stream()
                    .filter(each -> parts.length == 1
                            || each.section().equals(parts[1])
                            || String.valueOf(each.line()).equals(parts[1]))
                    .forEach(examples::add);
        }
        Path classes = compile(examples);
        Thread.currentThread()
                .setContextClassLoader(
                        new URLClassLoader(new URL[] {classes.toUri().toURL()}));
        int run = 0;
        int failed = 0;
        for (Example example : examples) {
            if (example.mark().startsWith("from ")) {
                failed += isExcerpt(example) ? 0 : 1;
            } else if (!example.mark().matches("compile|shared")) {
                run++;
                failed += passes(example, classes) ? 0 : 1;
            }
        }
        REPORT.println("blocks=" + examples.size() + " run=" + run + " failed=" + failed);
        System.exit(failed > 0 || examples.isEmpty() ? 1 : 0);
    }

    private static Path compile(List<Example> examples) throws IOException {
        Path classes = Files.createTempDirectory("classes");
        List<String> arguments = new ArrayList<>(List.of("-proc:none", "-Xlint:deprecation,unchecked", "-Werror"));
        int options = arguments.size();
        for (Example example : examples) {
            if (!example.mark().startsWith("from ")) {
                Path folder = Files.createDirectory(classes.resolve(example.packageName()));
                arguments.add(Files.writeString(folder.resolve(example.className() + ".java"), example.source())
                        .toString());
            }
        }
        var javac = ToolProvider.findFirst("javac").orElseThrow(() -> new IllegalStateException("Examples need a JDK"));
        if (arguments.size() > options && javac.run(REPORT, REPORT, arguments.toArray(String[]::new)) != 0) {
            System.exit(1);
        }
        return classes;
    }

    private static boolean isExcerpt(Example example) throws IOException {
        String origin = example.mark().substring("from ".length());
        Path above = example.page();
        while (!Files.exists(above.resolve(origin)) && above.getParent() != null) {
            above = above.getParent();
        }
        try (var files = Files.walk(above.resolve(origin))) {
            for (Path file :
                    files.filter(each -> each.toString().endsWith(".java")).toList()) {
                if (Files.readString(file)
                        .replaceAll("\\s", "")
                        .contains(example.code().replaceAll("\\s", ""))) {
                    return true;
                }
            }
        }
        REPORT.println("== " + example + "\nFAILED: this code is not in " + origin);
        return false;
    }

    private static boolean passes(Example example, Path classes) throws IOException {
        REPORT.println("== " + example);
        for (var file : example.files().entrySet()) {
            Files.createDirectories(Path.of(file.getKey()).toAbsolutePath().getParent());
            Files.writeString(Path.of(file.getKey()), file.getValue());
        }
        var log = new ByteArrayOutputStream();
        System.setErr(new PrintStream(log, true, UTF_8));
        String actual = run(example, classes);
        System.setErr(REPORT);
        REPORT.print(actual);
        for (File file : workingFiles()) {
            Utils.delete(file);
        }
        List<String> warnings = log.toString(UTF_8)
                .lines()
                .filter(line -> line.matches(".*\\b(WARN|ERROR) .*"))
                // This warning depends on the load of the machine.
                .filter(line -> !line.contains("event=request.slow "))
                .toList();
        warnings.forEach(REPORT::println);
        String shown = Stream.of("output", "records", "console")
                .map(language -> example.shown().getOrDefault(language, ""))
                .collect(Collectors.joining());
        if (!unaligned(actual).equals(unaligned(shown))) {
            REPORT.print("FAILED: the page shows\n" + shown);
            return false;
        }
        if (warnings.isEmpty() == example.mark().equals("warns")) {
            REPORT.println("FAILED: the page expects " + (warnings.isEmpty() ? "a warning" : "no warning"));
            return false;
        }
        return true;
    }

    /** Returns what the example prints, followed by its records or its failure. */
    private static String run(Example example, Path classes) {
        var output = new ByteArrayOutputStream();
        System.setOut(new PrintStream(output, true, UTF_8));
        try {
            Class<?> program = Thread.currentThread()
                    .getContextClassLoader()
                    .loadClass(example.packageName() + "." + example.className());
            String commands = example.shown().get("console");
            if (commands != null) {
                System.out.print(new Session(program, classes).run(commands));
            } else if (program.getMethod("main", String[].class).invoke(null, (Object) new String[0])
                    instanceof Topology topology) {
                System.out.print(Records.run(topology, example.shown().getOrDefault("records", "")));
            }
        } catch (Exception | LinkageError e) {
            for (Throwable cause = e; cause != null; cause = cause.getCause()) {
                System.out.println(cause.toString());
            }
        }
        return output.toString(UTF_8);
    }

    /** Also removes the lines of code that a summary names, because the source of an example is generated. */
    private static List<String> unaligned(String text) {
        return text.lines()
                .map(line -> line.strip().replaceAll(" +", " ").replaceAll("\\(\\w+\\.java:\\d+\\)", "()"))
                .toList();
    }

    private static File[] workingFiles() {
        return Objects.requireNonNull(new File(".").listFiles());
    }
}
