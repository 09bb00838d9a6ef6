package io.splashdam.app.demo;

import io.splashdam.samples.Sample;
import io.splashdam.samples.Samples;
import io.splashdam.shell.CommandFailure;
import io.splashdam.shell.ExitCode;
import io.splashdam.shell.Terminal;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Implements {@code splashdam sample}. */
@Command(
        name = "sample",
        description = "Run a program of one page that creates its own input, on a log in a temporary directory.",
        footerHeading = "%nSamples:%n",
        footer = {
            "  splashdam sample pageviews     counts page views per minute, with one result per minute and page",
            "  splashdam sample enrichment    joins orders with a table of customers",
            "  splashdam sample payments      calculates exact balances, although the process is killed twice",
            "  splashdam sample accesslog     raises alerts from the log of a web server, across a log rotation",
            "  splashdam sample prices        keeps the latest price of each article, from mails in a directory",
            "  splashdam sample newsfeed      builds the feeds of readers from events, and rebuilds them",
            "",
            "Source code: samples/src/main/java/io/splashdam/samples"
        })
public final class SampleCommand implements Callable<Integer> {
    private final Terminal terminal;

    @Parameters(paramLabel = "NAME", description = "One of the samples below.")
    private String name = "";

    /** Creates the command. */
    public SampleCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        Sample sample = Samples.ALL.get(name);
        if (sample == null) {
            throw CommandFailure.usage("there is no sample " + name, "choose one of " + Samples.ALL.keySet());
        }
        try (var temporary = TemporaryDirectory.create("splashdam-sample")) {
            // Samples report their progress, so each line is flushed.
            sample.run(temporary.path(), new PrintStream(terminal.out(), true, StandardCharsets.UTF_8));
        }
        return ExitCode.OK.number();
    }
}
