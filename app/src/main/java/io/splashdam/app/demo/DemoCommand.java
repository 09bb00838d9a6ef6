package io.splashdam.app.demo;

import io.splashdam.app.demo.DemoRun.Result;
import io.splashdam.broker.Splashdam;
import io.splashdam.shell.CommandFailure;
import io.splashdam.shell.ExitCode;
import io.splashdam.shell.Json;
import io.splashdam.shell.OutputOptions;
import io.splashdam.shell.Table;
import io.splashdam.shell.Terminal;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Implements {@code splashdam demo}: runs a sample pipeline, or counts words, on a broker in this process. */
@Command(
        name = "demo",
        description =
                "Start a broker in this process, and rank the delays of real flights or count the words of a text.",
        footer = {
            "",
            "Examples:",
            "  splashdam demo                          a pipeline that ranks airlines, in a temporary directory",
            "  splashdam demo --console                a shop at work, to explore in the web console",
            "  splashdam demo book.txt --all           every word as \"COUNT WORD\"",
            "  splashdam demo book.txt --data d        keeps the counts; a second run adds to them",
            "  splashdam demo book.txt -o json         prints JSON"
        })
public final class DemoCommand implements Callable<Integer> {
    private static final int MOST_FREQUENT_COUNT = 15;

    /** The time of a shorter text is mostly that of the start. */
    private static final int MIN_LINES_OF_A_RATE = 100_000;

    private final Terminal terminal;

    @Parameters(arity = "0..1", paramLabel = "FILE", description = "Text to count (with options only: a speech).")
    private @Nullable Path file;

    @Option(
            names = "--data",
            paramLabel = "DIR",
            description = "Directory for log and state (default: a temporary directory, which is deleted).")
    private @Nullable Path data;

    @Option(names = "--all", description = "Print every word as \"COUNT WORD\", sorted by bytes.")
    private boolean isAll;

    @Option(
            names = "--console",
            description =
                    "Run a shop on a steady input until Ctrl-C instead, and print the address of its web console.")
    private boolean isConsole;

    @Mixin
    private OutputOptions output = new OutputOptions();

    /** Creates the command. */
    public DemoCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        boolean countsWords = file != null || data != null || isAll || output.isJson();
        if (isConsole) {
            if (countsWords) {
                throw CommandFailure.usage("--console cannot be combined with other arguments", "omit them");
            }
            ShopDemo.run(terminal.out());
            return ExitCode.OK.number();
        }
        if (file != null && !Files.isRegularFile(file)) {
            throw CommandFailure.notFound("file " + file + " does not exist", "specify a text file");
        }
        Path kept = data;
        if (kept != null) {
            show(count(kept));
            return ExitCode.OK.number();
        }
        try (var temporary = TemporaryDirectory.create("splashdam-demo")) {
            if (!countsWords) {
                return DelaysDemo.run(temporary.path(), terminal);
            }
            show(count(temporary.path()));
            return ExitCode.OK.number();
        }
    }

    private Result count(Path directory) throws IOException {
        Path text = file == null ? writeIncludedText(directory) : file;
        try (Splashdam splashdam = Splashdam.open(directory);
                LineSource lines = LineSource.open(text, 0, DemoRun.MAX_LINE_BYTES)) {
            return new DemoRun(splashdam, directory.resolve("streams")).count(lines);
        } catch (UncheckedIOException e) {
            throw new CommandFailure(ExitCode.CONFLICT, String.valueOf(e.getMessage()), "");
        }
    }

    private static Path writeIncludedText(Path directory) throws IOException {
        Path text = Files.createDirectories(directory).resolve("speech.txt");
        try (InputStream speech = DemoCommand.class.getResourceAsStream("speech.txt")) {
            if (speech == null) {
                throw new IllegalStateException("Expected speech.txt on the class path");
            }
            Files.write(text, speech.readAllBytes());
        }
        return text;
    }

    private void show(Result result) {
        if (output.isJson()) {
            terminal.out().println(Json.line(isAll ? result : result.withWords(mostFrequent(result))));
        } else if (isAll) {
            printAll(result.words());
        } else {
            printMostFrequent(result);
        }
    }

    private static Map<String, Long> mostFrequent(Result result) {
        Map<String, Long> words = new LinkedHashMap<>();
        ranked(result).limit(MOST_FREQUENT_COUNT).forEach(each -> words.put(each.getKey(), each.getValue()));
        return words;
    }

    private static Stream<Map.Entry<String, Long>> ranked(Result result) {
        return result.words().entrySet().stream()
                .sorted(Map.Entry.<String, Long>comparingByValue(Comparator.reverseOrder())
                        .thenComparing(Map.Entry.comparingByKey()));
    }

    /** Prints the original bytes: each character of a word stands for one byte. */
    private void printAll(Map<String, Long> words) {
        PrintStream out = terminal.out();
        List<String> sorted = words.keySet().stream().sorted().toList();
        for (String word : sorted) {
            byte[] line = (words.get(word) + " " + word + "\n").getBytes(StandardCharsets.ISO_8859_1);
            out.write(line, 0, line.length);
        }
    }

    private void printMostFrequent(Result result) {
        Table table = new Table("WORD", "COUNT");
        mostFrequent(result).forEach((word, count) -> table.row(utf8(word), count));
        table.print(terminal.out());
        String rate = result.lines() < MIN_LINES_OF_A_RATE
                ? ""
                : String.format(" in %.2f s (%,.0f lines/s)", result.seconds(), result.lines() / result.seconds());
        terminal.out()
                .printf(
                        "%n%,d lines and %,d words%s, %,d different words; broker ready after %d ms%n",
                        result.lines(), result.total(), rate, result.distinct(), result.readyMs());
    }

    private static String utf8(String bytes) {
        return new String(bytes.getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8);
    }
}
