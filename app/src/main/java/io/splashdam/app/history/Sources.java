package io.splashdam.app.history;

import io.splashdam.broker.failure.FailureText;
import io.splashdam.broker.history.HistoryFiles;
import io.splashdam.broker.history.HistoryLine;
import io.splashdam.broker.history.HistoryPage;
import io.splashdam.broker.history.StateChange;
import io.splashdam.shell.BrokerRequests;
import io.splashdam.shell.CommandFailure;
import io.splashdam.shell.Words;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.message.DescribeLogDirsRequestData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.protocol.types.RawTaggedField;
import org.apache.kafka.common.requests.DescribeLogDirsRequest;
import org.apache.kafka.common.requests.DescribeLogDirsResponse;

/** Collects the selected lines of state-change logs from files and brokers, and notes what is missing. */
final class Sources {
    private static final short DESCRIBE_LOG_DIRS_VERSION = 3;

    private final Predicate<StateChange> isSelected;
    private final List<HistoryLine> lines = new ArrayList<>();
    private final List<String> warnings = new ArrayList<>();
    private final Set<Integer> knownNodes = new HashSet<>();

    Sources(Predicate<StateChange> isSelected) {
        this.isSelected = isSelected;
    }

    /** Reads a data directory, its directory with the log, or one file of it. */
    void read(Path path) {
        Path nested = path.resolve(HistoryFiles.DIRECTORY);
        try {
            for (Path file :
                    Files.isDirectory(path) ? filesIn(Files.isDirectory(nested) ? nested : path) : List.of(path)) {
                add(Files.readString(file, StandardCharsets.ISO_8859_1), file.toString());
            }
        } catch (IOException e) {
            throw CommandFailure.unreadable(path, e, "name the data directory of a cluster's broker");
        }
    }

    private static List<Path> filesIn(Path directory) throws IOException {
        try (Stream<Path> all = Files.list(directory)) {
            List<Path> files = all.filter(file -> HistoryFiles.isFileName(String.valueOf(file.getFileName())))
                    .sorted()
                    .toList();
            if (files.isEmpty()) {
                throw new IOException("it has no state-change log");
            }
            return files;
        }
    }

    /** Reads the log of a broker. One that is fenced may still respond. */
    void read(Node broker, BrokerRequests requests) {
        String name = "broker " + broker.id();
        boolean hasFiles = knownNodes.contains(broker.id());
        try {
            Optional<HistoryPage> page = request(broker, requests, 0);
            if (page.isEmpty()) {
                warnings.add(name + " serves no state-change log; only Splashdam's brokers in a cluster do");
            }
            while (page.isPresent() && !page.get().equals(HistoryPage.END)) {
                add(page.get().text(), name);
                page = request(broker, requests, page.get().number() + 1);
            }
        } catch (IOException e) {
            if (!hasFiles) {
                warnings.add("the log of " + name + " is missing (" + FailureText.of(e)
                        + "); add its data directory with --logs");
            }
        }
    }

    private static Optional<HistoryPage> request(Node broker, BrokerRequests requests, long minNumber)
            throws IOException {
        var request = new DescribeLogDirsRequestData();
        request.unknownTaggedFields().add(new RawTaggedField(HistoryPage.TAG, new HistoryPage(minNumber, "").encode()));
        var response = ((DescribeLogDirsResponse)
                        requests.send(broker, new DescribeLogDirsRequest(request, DESCRIBE_LOG_DIRS_VERSION)))
                .data();
        Errors error = Errors.forCode(response.errorCode());
        if (error == Errors.KAFKA_STORAGE_ERROR) {
            throw new IOException(error.message());
        }
        error.maybeThrow();
        return response.unknownTaggedFields().stream()
                .filter(field -> field.tag() == HistoryPage.TAG)
                .findFirst()
                .flatMap(field -> HistoryPage.decode(field.data()));
    }

    private void add(String text, String source) {
        List<Optional<HistoryLine>> parsed = HistoryLine.parseAll(text);
        List<HistoryLine> valid = parsed.stream().flatMap(Optional::stream).toList();
        valid.forEach(line -> knownNodes.add(line.node()));
        valid.stream().filter(line -> isSelected.test(line.change())).forEach(lines::add);
        if (valid.size() < parsed.size()) {
            warnings.add("skipped " + Words.count(parsed.size() - valid.size(), "unreadable line") + " of " + source);
        }
    }

    List<HistoryLine> lines() {
        return lines;
    }

    List<String> warnings() {
        return warnings;
    }
}
