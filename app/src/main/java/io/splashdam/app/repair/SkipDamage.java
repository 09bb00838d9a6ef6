package io.splashdam.app.repair;

import io.splashdam.app.stopped.DataFormat;
import io.splashdam.broker.log.SkipRequest;
import io.splashdam.broker.log.directory.LogDirectory;
import io.splashdam.broker.log.disk.DirectoryInUseException;
import io.splashdam.broker.log.disk.FileDisk;
import io.splashdam.broker.log.disk.LogFiles;
import io.splashdam.broker.log.repair.DamageSurvey;
import io.splashdam.shell.CommandFailure;
import io.splashdam.shell.ExitCode;
import io.splashdam.shell.Json;
import io.splashdam.shell.Table;
import io.splashdam.shell.Terminal;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** Shows the damage in a data directory, and permits the next start to skip it. */
record SkipDamage(Terminal terminal, boolean isJson, boolean execute) {
    ExitCode run(Path data, List<String> topics) throws IOException {
        DataFormat.check(data);
        if (!Files.isDirectory(data.resolve(LogFiles.LOGS))) {
            throw CommandFailure.notFound("--data " + data + " is not a data directory", "check the path");
        }
        try (FileDisk disk = new FileDisk(data);
                Closeable lock = lock(disk)) {
            List<String> names = disk.list(LogFiles.LOGS);
            for (String topic : topics) {
                if (names.stream().noneMatch(name -> isSelected(topic, name))) {
                    throw CommandFailure.notFound(data + " has no log of " + topic, "omit --topic to check all logs");
                }
            }
            var survey = new DamageSurvey(
                    disk, name -> topics.isEmpty() || topics.stream().anyMatch(each -> isSelected(each, name)));
            boolean isDamaged = !survey.losses().isEmpty() || !survey.problems().isEmpty();
            if (execute && isDamaged) {
                survey.toRequest().write(disk);
            }
            print(survey, isDamaged);
            return isDamaged && !execute ? ExitCode.FAILED : ExitCode.OK;
        }
    }

    private static boolean isSelected(String option, String directoryName) {
        String[] parts = option.split(":", 2);
        int dash = directoryName.lastIndexOf('-');
        return dash > 0
                && directoryName.substring(0, dash).equals(parts[0])
                && (parts.length == 1 || List.of(parts[1].split(",", -1)).contains(directoryName.substring(dash + 1)));
    }

    private static Closeable lock(FileDisk disk) throws IOException {
        try {
            return disk.lock(LogDirectory.LOCK);
        } catch (DirectoryInUseException e) {
            throw new CommandFailure(ExitCode.CONFLICT, "--data " + disk + " is in use", "stop the broker first");
        }
    }

    private void print(DamageSurvey survey, boolean isDamaged) {
        if (isJson) {
            terminal.out()
                    .println(Json.line(Map.of(
                            "executed",
                            execute && isDamaged,
                            "problems",
                            survey.problems(),
                            "losses",
                            survey.losses())));
            return;
        }
        survey.problems().forEach(terminal.out()::println);
        var table = new Table("TOPIC", "PARTITION", "FROM", "LOST-OFFSETS", "REASON");
        for (DamageSurvey.Loss each : survey.losses()) {
            Object offsets = each.offsets() == null ? "unknown" : each.offsets();
            table.row(each.topic(), each.partition(), each.from(), offsets, each.reason());
        }
        if (!table.isEmpty()) {
            table.print(terminal.out());
        }
        if (!isDamaged) {
            terminal.out().println("no damage was found");
        } else if (execute) {
            terminal.err()
                    .println(
                            "the next start skips the damage; delete the file " + SkipRequest.FILE + " to cancel that");
        } else {
            terminal.err().println("nothing was changed; add --execute to give up these records");
        }
    }
}
