package io.splashdam.pipeline.internal.command;

import io.splashdam.shell.CommandFailure;
import io.splashdam.shell.ExitCode;
import io.splashdam.shell.Json;
import io.splashdam.shell.OutputOptions;
import io.splashdam.shell.Progress;
import io.splashdam.shell.RestApi;
import io.splashdam.shell.Table;
import io.splashdam.shell.Terminal;
import io.splashdam.shell.Words;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import tools.jackson.databind.JsonNode;

/** Lists, replays or dismisses dead letters. A console does the work, so that each letter is handled only once. */
final class LetterActions {
    private static final int ID_CHARS = 8;

    private final Terminal terminal;

    @ArgGroup(multiplicity = "1")
    private Action action = new Action();

    /** Exactly one of these is given. */
    static final class Action {
        @Option(names = "--list", description = "Show the open dead letters of all topics, grouped by their errors.")
        boolean isListing;

        @Option(
                names = "--replay",
                paramLabel = "TOPIC",
                description =
                        "Pass the letters to the steps that have failed. Those of input tables and sinks are appended to their topics.")
        @Nullable
        String replay;

        @Option(
                names = "--dismiss",
                paramLabel = "TOPIC",
                description = "Mark the letters as handled. They stay in the topic.")
        @Nullable
        String dismiss;
    }

    @Option(names = "--error", paramLabel = "ID", description = "Select only the letters with this error of --list.")
    private String error = "";

    @Option(
            names = "--unverified",
            description =
                    "Also replay letters whose original records have been deleted, or may have been processed since.")
    private boolean isUnverified;

    @Option(names = "--execute", description = "Replay or dismiss the letters. Without it, they are only shown.")
    private boolean isExecuting;

    @Mixin
    private final OutputOptions output = new OutputOptions();

    /** Holds the letters of a topic that have the same error, as the console describes them. */
    private record Group(JsonNode topic, JsonNode letters) {
        String cause(String field) {
            return letters.path("cause").path(field).asString("");
        }

        Row row() {
            String step = cause("step")
                    .replaceFirst("-(store|splashdam)$", "")
                    .replaceFirst("-KSTREAM-[A-Z-]+-\\d{10}$", " (without a name)");
            String kindOfStep = cause("step").endsWith("-splashdam") ? "application " : "retry ";
            String exception = cause("exception").substring(cause("exception").lastIndexOf('.') + 1);
            return new Row(
                    topic.path("topic").asString(""),
                    letters.path("id").asString("").substring(0, ID_CHARS),
                    letters.path("count").asInt(),
                    !cause("obstacle").isEmpty() ? "" : step.isEmpty() ? "topic " + cause("topic") : kindOfStep + step,
                    // Whoever can write a letter chooses this text.
                    (exception + ": " + cause("message")).replaceAll("^: |: $|\\p{Cntrl}", ""));
        }
    }

    record Row(String topic, String error, int letters, String replaysTo, String cause) {}

    /** @param refused the numbers of the letters that stay open, by reason */
    record Result(long handled, Map<String, Long> refused) {}

    LetterActions(Terminal terminal) {
        this.terminal = terminal;
    }

    /** @param whenEmpty says where no letters were found */
    ExitCode run(RestApi api, String whenEmpty) {
        List<Group> groups = select(api);
        if (action.isListing || !isExecuting) {
            show(groups, whenEmpty);
            return ExitCode.OK;
        }
        Result result = handle(api, groups);
        terminal.out()
                .println(
                        output.isJson()
                                ? Json.line(result)
                                : (action.replay != null ? "replayed " : "dismissed ")
                                        + Words.count(result.handled, "dead letter"));
        result.refused.forEach((reason, count) -> terminal.err().println(count + " not replayed: " + reason));
        return result.refused.isEmpty() ? ExitCode.OK : ExitCode.FAILED;
    }

    private List<Group> select(RestApi api) {
        JsonNode errors = api.repeat(() -> api.find("/api/errors"), LetterActions::isUsable);
        if (errors.isMissingNode()) {
            throw CommandFailure.notFound(
                    "this console belongs to neither a broker nor a pipeline, so it has no dead letters",
                    "name another one with --console");
        }
        String wanted = action.replay != null ? action.replay : action.dismiss;
        List<Group> groups = new ArrayList<>();
        boolean isFound = action.isListing;
        warn(errors.path("problem").asString(""));
        for (JsonNode topic : errors.path("topics")) {
            if (action.isListing || topic.path("topic").asString("").equals(wanted)) {
                isFound = true;
                topic.path("groups").forEach(letters -> groups.add(new Group(topic, letters)));
                warn(topic.path("problem").asString(""));
                long more = topic.path("unexamined").asLong();
                warn(
                        more == 0
                                ? ""
                                : "Up to " + more + " more letters of "
                                        + topic.path("topic").asString("")
                                        + " are not listed yet; repeat the command.");
            }
        }
        groups.removeIf(group -> !group.letters.path("id").asString("").startsWith(error));
        if (!isFound || (groups.isEmpty() && !error.isEmpty())) {
            throw CommandFailure.notFound(
                    isFound
                            ? "no open dead letter has the error " + error
                            : "no dead letters were found in topic " + wanted,
                    "--list shows the open ones");
        }
        return groups;
    }

    /** A console that has just started can use up the time of a request before it has read the first letter. */
    private static boolean isUsable(JsonNode errors) {
        return errors.path("problem").asString("").isEmpty()
                && errors.path("topics")
                        .valueStream()
                        .noneMatch(topic -> topic.path("count").asInt() == 0
                                && topic.path("unexamined").asLong() > 0);
    }

    private void warn(String text) {
        if (!text.isEmpty()) {
            terminal.err().println(text);
        }
    }

    private void show(List<Group> groups, String whenEmpty) {
        List<Row> rows = groups.stream().map(Group::row).toList();
        if (output.isJson()) {
            terminal.out().println(Json.line(rows));
            return;
        }
        var table = new Table("TOPIC", "ERROR", "LETTERS", "REPLAYS TO", "CAUSE");
        rows.forEach(row -> table.row(row.topic, row.error, row.letters, row.replaysTo, row.cause));
        table.print(terminal.out());
        warn(rows.isEmpty() ? whenEmpty : "");
        if (action.replay != null) {
            warn(
                    "Only the step, table or sink that has failed gets a letter. If it is replayed to a topic, Kafka's clients get it too,"
                            + " and so do all readers if that topic is compacted or another program has written the letter."
                            + " The letters keep their timestamps, so they are late for windows that have closed.");
        }
        warn(action.isListing ? "" : "Nothing has been changed. Add --execute.");
    }

    private Result handle(RestApi api, List<Group> groups) {
        var progress = new Progress(terminal);
        Map<String, Long> refused = new TreeMap<>();
        long handled = 0;
        for (Group group : groups) {
            if (action.replay != null && !group.cause("obstacle").isEmpty()) {
                refused.merge(
                        group.cause("obstacle"), group.letters.path("count").asLong(), Long::sum);
                continue;
            }
            String path = "/api/errors/" + RestApi.encode(group.row().topic)
                    + (action.replay != null ? "/replay" : "/dismiss");
            Map<String, Object> request = new HashMap<>(Map.of(
                    "topicId", group.topic.path("topicId"),
                    "ends", group.topic.path("ends"),
                    "group", group.letters.path("id"),
                    "unverified", isUnverified));
            JsonNode done;
            do {
                done = api.send("POST", path, request);
                request.put("next", done.path("next"));
                handled += done.path("count").asLong();
                done.path("refused")
                        .properties()
                        .forEach(each ->
                                refused.merge(each.getKey(), each.getValue().asLong(), Long::sum));
                refused.merge(
                        "The original records have been deleted, or a recalculation, reset or rollback may have processed them."
                                + " If their results are missing, add --unverified.",
                        done.path("unverified").asLong(),
                        Long::sum);
                String line = Words.count(handled, "dead letter") + " done";
                progress.print(() -> line);
            } while (done.hasNonNull("next"));
        }
        refused.values().removeIf(count -> count == 0);
        return new Result(handled, refused);
    }
}
