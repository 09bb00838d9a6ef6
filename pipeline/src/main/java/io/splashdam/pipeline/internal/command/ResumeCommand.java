package io.splashdam.pipeline.internal.command;

import io.splashdam.broker.failure.Printable;
import io.splashdam.shell.CommandFailure;
import io.splashdam.shell.ConsoleOptions;
import io.splashdam.shell.ExitCode;
import io.splashdam.shell.Json;
import io.splashdam.shell.OutputOptions;
import io.splashdam.shell.RestApi;
import io.splashdam.shell.Table;
import io.splashdam.shell.Terminal;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;

/** Implements {@code resume}, for the tool and for programs. The console of any process of the pipeline does the work. */
@Command(
        name = "resume",
        sortOptions = false,
        description = {
            "Continue a part of a running pipeline that a failure has paused.",
            "The part tries again from its last commit. With --skip, it moves the record that has failed to the dead letters.",
            ""
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  ${ROOT-COMMAND-NAME} resume --list",
            "  ${ROOT-COMMAND-NAME} resume --skip",
            "  ${ROOT-COMMAND-NAME} resume sink.totals --console 127.0.0.1:9700"
        })
public final class ResumeCommand implements Runnable {
    private final Terminal terminal;
    private final @Nullable String pipelineId;

    @Parameters(
            arity = "0..1",
            paramLabel = "NAME",
            description = "The application or connector, if several are paused.")
    private String name = "";

    @Option(names = "--skip", description = "Move the record that has failed to the dead letters.")
    private boolean isSkipping;

    @Option(names = "--list", description = "Only show the paused parts, with their records and causes.")
    private boolean isListing;

    @Mixin
    private final ConsoleOptions console = new ConsoleOptions();

    @Mixin
    private final OutputOptions output = new OutputOptions();

    /** @param record empty if the failure has no record that can be skipped */
    record Row(String pipeline, String part, String process, String record, String deadLetterTopic, String cause) {
        static Row of(JsonNode pause) {
            return new Row(
                    pause.path("pipeline").asString(""),
                    pause.path("part").asString(""),
                    pause.path("process").asString(""),
                    pause.path("record").asString(""),
                    pause.path("deadLetterTopic").asString(""),
                    // Whoever can write a record chooses a part of this text.
                    Printable.line(pause.path("cause").asString("")));
        }
    }

    /** @param pipelineId null to accept any pipeline of the console */
    public ResumeCommand(Terminal terminal, @Nullable String pipelineId) {
        this.terminal = terminal;
        this.pipelineId = pipelineId;
    }

    @Override
    public void run() {
        if (isListing && isSkipping) {
            throw CommandFailure.usage("--list and --skip exclude each other", "");
        }
        RestApi api = console.connect(pipelineId == null ? "splashdam serve FILE" : "serve");
        List<Row> paused = api.get("/api/paused")
                .path("parts")
                .valueStream()
                .map(Row::of)
                .filter(row -> pipelineId == null || row.pipeline.equals(pipelineId))
                .filter(row -> name.isEmpty()
                        || row.part.equals(name)
                        || row.part.replaceFirst("^\\w+\\.", "").equals(name))
                .toList();
        if (isListing) {
            list(paused);
        } else {
            resume(api, only(paused));
        }
        terminal.out().flush();
    }

    private void list(List<Row> paused) {
        if (output.isJson()) {
            terminal.out().println(Json.line(paused));
        } else if (paused.isEmpty()) {
            terminal.err().println(nothingIsPaused());
        } else {
            var table = new Table("PIPELINE", "PART", "PROCESS", "RECORD", "CAUSE");
            paused.forEach(row -> table.row(row.pipeline, row.part, row.process, row.record, row.cause));
            table.print(terminal.out());
        }
    }

    private String nothingIsPaused() {
        return "the console at " + console.address() + " knows no paused part" + (name.isEmpty() ? "" : " " + name)
                + (pipelineId == null ? "" : " of pipeline " + pipelineId);
    }

    private Row only(List<Row> paused) {
        if (paused.isEmpty()) {
            throw CommandFailure.notFound(
                    nothingIsPaused(), "--console selects the address that the pipeline has printed at its start");
        }
        if (paused.size() > 1) {
            String names = paused.stream().map(Row::part).collect(Collectors.joining(", "));
            throw CommandFailure.usage("several parts are paused", "add one of " + names);
        }
        return paused.get(0);
    }

    private void resume(RestApi api, Row row) {
        Map<String, String> request = new HashMap<>(Map.of("pipeline", row.pipeline, "part", row.part));
        if (isSkipping) {
            if (row.record.isEmpty()) {
                throw new CommandFailure(
                        ExitCode.CONFLICT,
                        row.part + " has no record that can be skipped (" + row.cause + ")",
                        "remove the cause, and resume without --skip");
            }
            request.put("skip", row.record);
        }
        api.send("POST", "/api/paused/resume", request);
        String action = isSkipping
                ? " continues, and moves " + row.record + " to topic " + row.deadLetterTopic + " with its next commit"
                : " tries again";
        terminal.out().println(output.isJson() ? Json.line(row) : Printable.line(row.part + action));
    }
}
