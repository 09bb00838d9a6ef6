package io.splashdam.app.dump;

import io.splashdam.shell.ByteFormat;
import io.splashdam.shell.CommandFailure;
import io.splashdam.shell.ExitCode;
import io.splashdam.shell.Json;
import io.splashdam.shell.OutputOptions;
import io.splashdam.shell.Table;
import io.splashdam.shell.Terminal;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Implements {@code splashdam dump-log}. It also accepts the flags of Kafka's {@code kafka-dump-log}. */
@Command(
        name = "dump-log",
        description = "Show and check segments, indexes and snapshots of Splashdam or Kafka, without a broker. Changes"
                + " nothing.",
        footerHeading = "%nExamples:%n",
        footer = {
            "  splashdam dump-log splashdam-data                                        # one line per file, and all"
                    + " problems",
            "  splashdam dump-log splashdam-data/logs/orders-0/00000000000000000000.log # its batches",
            "  splashdam dump-log --records splashdam-data/logs/orders-0 -o json        # every record",
            "  splashdam dump-log --records splashdam-data/logs/__consumer_offsets-0    # offsets and groups, decoded",
            "  splashdam dump-log --files 00000000000000000000.log,00000000000000000000.index --print-data-log",
            "",
            "Exit code 1: a file is damaged. While a broker writes to the directory, a torn tail is normal."
        })
public final class DumpLogCommand implements Callable<Integer> {
    /** Larger indexes and snapshots are reported as damaged instead of being read. */
    private static final long MAX_SMALL_FILE_BYTES = 256L * 1024 * 1024;

    private final Terminal terminal;

    @Mixin
    private OutputOptions output = new OutputOptions();

    @Parameters(arity = "0..*", paramLabel = "FILE|DIR", description = "Files, or directories to search for files.")
    private List<Path> paths = new ArrayList<>();

    @Option(names = "--files", split = ",", paramLabel = "FILE,…", description = "The same, as a flag like in Kafka.")
    private List<Path> files = new ArrayList<>();

    @Option(
            names = {"--records", "--print-data-log"},
            description = "Show the records of each batch.")
    private boolean showsRecords;

    @Option(names = "--entries", description = "Show the entries of each file, also in directories.")
    private boolean showsEntries;

    @Option(names = "--offsets-decoder", description = "Decode records as those of __consumer_offsets.")
    private boolean offsetsDecoder;

    @Option(names = "--transaction-log-decoder", description = "Decode records as those of __transaction_state.")
    private boolean transactionDecoder;

    @Option(names = "--share-group-state-decoder", description = "Decode records as those of __share_group_state.")
    private boolean shareStateDecoder;

    @Option(
            names = {"--key-format", "--key-decoder-class"},
            converter = ByteFormat.Converter.class,
            paramLabel = "FORMAT",
            description = "Format of keys: " + ByteFormat.NAMES + " (default: utf8).")
    private ByteFormat keyFormat = ByteFormat.UTF8;

    @Option(
            names = {"--value-format", "--value-decoder-class"},
            converter = ByteFormat.Converter.class,
            paramLabel = "FORMAT",
            description = "Format of values (default: utf8).")
    private ByteFormat valueFormat = ByteFormat.UTF8;

    @Option(names = "--max-bytes", paramLabel = "BYTES", description = "Read at most this much of each segment.")
    private long maxBytes = Long.MAX_VALUE;

    @Option(
            names = {"--verify-index-only", "--index-sanity-check"},
            description = "Only compare indexes with their segments; print no entries.")
    private boolean onlyIndexes;

    @Option(
            names = {"--deep-iteration", "--skip-record-metadata"},
            description = "Ignored; accepted for compatibility with Kafka.")
    private boolean accepted;

    /** Creates the command. */
    public DumpLogCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Override
    public Integer call() throws IOException {
        var named = new ArrayList<>(paths);
        named.addAll(files);
        validate(named);
        boolean isAnyDirectory = named.stream().anyMatch(Files::isDirectory);
        boolean details = !onlyIndexes && (showsRecords || showsEntries || !isAnyDirectory);
        var dumpReport = new DumpReport(terminal, output.isJson(), details);
        for (Path path : named) {
            if (Files.isDirectory(path)) {
                readTree(path, dumpReport);
            } else {
                read(path, dumpReport);
            }
        }
        return conclude(dumpReport, !details);
    }

    private void validate(List<Path> named) {
        if (named.isEmpty()) {
            throw CommandFailure.usage("no files given", "name files or directories");
        }
        if (Collections.frequency(List.of(offsetsDecoder, transactionDecoder, shareStateDecoder), true) > 1) {
            throw CommandFailure.usage(
                    "--offsets-decoder, --transaction-log-decoder and --share-group-state-decoder are mutually exclusive",
                    "use one of them");
        }
        for (Path path : named) {
            if (!Files.isReadable(path)) {
                throw CommandFailure.notFound("cannot read " + path, "check its name and permissions");
            }
            if (!Files.isDirectory(path) && FileKind.of(path) == FileKind.OTHER) {
                throw CommandFailure.usage(
                        path + " is not a file that this command can read",
                        "it reads .log, .index, .timeindex, .txnindex, .snapshot (named by 20 digits), checkpoints and"
                                + " partition.metadata");
            }
        }
    }

    private void readTree(Path directory, DumpReport dumpReport) throws IOException {
        List<Path> children;
        try (Stream<Path> listed = Files.list(directory)) {
            children = listed.sorted().toList();
        }
        for (Path child : children) {
            try {
                if (Files.isDirectory(child, LinkOption.NOFOLLOW_LINKS)) {
                    readTree(child, dumpReport);
                } else if (Files.isRegularFile(child) && FileKind.of(child) != FileKind.OTHER) {
                    read(child, dumpReport);
                }
            } catch (NoSuchFileException e) {
                // A running broker has just deleted it, for example because of retention.
            }
        }
    }

    private void read(Path file, DumpReport dumpReport) throws IOException {
        FileKind kind = FileKind.of(file);
        boolean isIndex =
                kind == FileKind.OFFSET_INDEX || kind == FileKind.TIME_INDEX || kind == FileKind.TRANSACTION_INDEX;
        if (onlyIndexes && !isIndex) {
            return;
        }
        long bytes = Files.size(file);
        dumpReport.begin(file.toString(), kind);
        if (kind == FileKind.SEGMENT) {
            try (FileChannel segment = FileChannel.open(file)) {
                new SegmentFile(dumpReport, options(file)).read(segment, FileKind.baseOffset(file));
            }
        } else if (bytes > MAX_SMALL_FILE_BYTES) {
            dumpReport.problem(0, "the file is too large for its type");
        } else {
            readSmall(file, kind, dumpReport);
        }
        dumpReport.end(bytes);
    }

    private static void readSmall(Path file, FileKind kind, DumpReport dumpReport) throws IOException {
        ByteBuffer bytes = ByteBuffer.wrap(Files.readAllBytes(file));
        switch (kind) {
            case OFFSET_INDEX -> new IndexFiles(dumpReport).offsets(file, bytes);
            case TIME_INDEX -> new IndexFiles(dumpReport).times(file, bytes);
            case TRANSACTION_INDEX -> new IndexFiles(dumpReport).transactions(bytes);
            case PRODUCER_SNAPSHOT -> new SnapshotFile(dumpReport).read(bytes);
            case CHECKPOINT -> new TextFiles(dumpReport).checkpoint(lines(bytes));
            case PARTITION_METADATA -> new TextFiles(dumpReport).partitionMetadata(lines(bytes));
            case SEGMENT, OTHER -> {}
        }
    }

    private static List<String> lines(ByteBuffer bytes) {
        return new String(bytes.array(), java.nio.charset.StandardCharsets.UTF_8)
                .lines()
                .toList();
    }

    private SegmentFile.Options options(Path file) {
        return new SegmentFile.Options(showsRecords, maxBytes, decoder(file), keyFormat, valueFormat);
    }

    private @Nullable Decoder decoder(Path file) {
        if (offsetsDecoder) {
            return Decoder.OFFSETS;
        }
        if (transactionDecoder) {
            return Decoder.TRANSACTIONS;
        }
        if (shareStateDecoder) {
            return Decoder.SHARE_STATE;
        }
        Path directory = file.toAbsolutePath().normalize().getParent();
        return directory == null ? null : Decoder.ofDirectory(String.valueOf(directory.getFileName()));
    }

    private int conclude(DumpReport dumpReport, boolean showsSummaries) {
        List<DumpReport.FileSummary> summaries = dumpReport.summaries();
        long problems =
                summaries.stream().mapToLong(DumpReport.FileSummary::problems).sum();
        if (output.isJson()) {
            terminal.out().println(Json.line(Map.of("type", "summary", "problems", problems, "files", summaries)));
        } else if (showsSummaries) {
            var table = new Table("FILE", "KIND", "BYTES", "ENTRIES", "RECORDS", "FIRST", "LAST", "PROBLEMS");
            summaries.forEach(s -> table.row(
                    s.file(),
                    s.kind(),
                    s.bytes(),
                    s.entries(),
                    s.kind().equals(FileKind.SEGMENT.word()) ? s.records() : "-",
                    s.firstOffset() == null ? "-" : s.firstOffset(),
                    s.lastOffset() == null ? "-" : s.lastOffset(),
                    s.problems()));
            table.print(terminal.out());
        }
        if (problems > 0) {
            List<String> damaged = summaries.stream()
                    .filter(s -> s.problems() > 0)
                    .map(DumpReport.FileSummary::file)
                    .toList();
            throw new CommandFailure(
                    ExitCode.FAILED,
                    problems + " problems in " + damaged.get(0)
                            + (damaged.size() > 1 ? " and " + (damaged.size() - 1) + " more files" : ""),
                    "if the broker is stopped, its next start repairs torn tails and rebuilds indexes; restore other"
                            + " damage from a replica");
        }
        return ExitCode.OK.number();
    }
}
