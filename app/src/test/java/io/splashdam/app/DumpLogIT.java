package io.splashdam.app;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.Splashdam;
import io.splashdam.shell.Terminal;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** Dumps the files of a stopped broker. Tests damage only their own copies. */
class DumpLogIT {
    private static final String SEGMENT = "00000000000000000000.log";
    private static final String INDEX = "00000000000000000000.index";

    @TempDir
    static Path data;

    @BeforeAll
    static void createLogFiles() {
        try (var splashdam = Splashdam.open(data)) {
            var broker = new TestBroker(splashdam, splashdam.listen(0));
            broker.run("topics --create --topic kept --partitions 1 --config index.interval.bytes=1");
            broker.withInput("k1:v1\nk2:v2\n", "produce --topic kept -K : -H from=test --compression-type zstd");
            broker.withInput("k3:v3\n", "produce --topic kept -K : --sync");
            broker.run("consume --topic kept --group reader --from-beginning -c 3");
        }
    }

    @Test
    void directoryPrintsOneLineForEachFile() throws IOException {
        var run = CommandRun.of("dump-log", data.toString());

        assertThat(run.exitCode()).as(run.out() + run.err()).isZero();
        assertThat(run.out()).startsWith("FILE").contains(SEGMENT, INDEX, "partition metadata", "__consumer_offsets-");
        JsonNode summary = last(CommandRun.of("dump-log", kept().toString(), "-o", "json"));
        assertThat(summary.get("problems").asInt()).isZero();
        assertThat(summary.get("files").get(0).get("file").asString()).endsWith(".index");
    }

    @Test
    void recordsArePrintedWithKeysAndHeaders() throws IOException {
        var run = CommandRun.of(
                "dump-log", "--print-data-log", kept().resolve(SEGMENT).toString());

        assertThat(run.exitCode()).isZero();
        assertThat(run.out())
                .contains("batch base_offset=0", "codec=zstd", "crc=ok", "offset=2")
                .contains("key=k3 value=v3");
        assertThat(run.out()).contains("key=k1 value=v1 headers={from=test}");
        assertThat(CommandRun.of("dump-log", kept().resolve(SEGMENT).toString(), "--records", "--value-format", "hex")
                        .out())
                .contains("value=7631");
    }

    @Test
    void offsetsAndGroupsAreDecoded() throws IOException {
        var out = new StringBuilder();
        for (int partition = 0; partition < 4; partition++) {
            out.append(CommandRun.of("dump-log", "--records", data + "/logs/__consumer_offsets-" + partition)
                    .out());
        }

        assertThat(out).contains("kind=offset group=reader topic=kept partition=0", "committed_offset=3");
        assertThat(out).contains("kind=classic group group=reader", "protocol_type=consumer");
    }

    @Test
    void filesThatABrokerDeletesMeanwhileAreLeftOut(@TempDir Path logs) throws IOException {
        for (String partition : List.of("a-0", "b-0", "c-0")) {
            Files.copy(
                    kept().resolve(SEGMENT),
                    Files.createDirectory(logs.resolve(partition)).resolve(SEGMENT));
        }
        var out = new ByteArrayOutputStream() {
            @Override
            public void write(byte[] bytes, int offset, int length) {
                logs.resolve("a-0").resolve(SEGMENT).toFile().delete();
                logs.resolve("b-0").resolve(SEGMENT).toFile().delete();
                super.write(bytes, offset, length);
            }
        };
        var terminal = new Terminal(InputStream.nullInputStream(), new PrintStream(out), System.err);

        assertThat(Main.run(terminal, "dump-log", "--entries", logs.toString())).isZero();
        assertThat(out.toString()).contains("c-0").doesNotContain("b-0").containsOnlyOnce("base_offset=0 ");
    }

    @Test
    void wrongIndexEntryIsReported(@TempDir Path logs) throws IOException {
        Path copy = copyOfKept(logs);
        try (var index = FileChannel.open(copy.resolve(INDEX), StandardOpenOption.WRITE)) {
            index.write(ByteBuffer.allocate(4).putInt(0, 3), index.size() - 4);
        }
        try (var segment = FileChannel.open(copy.resolve(SEGMENT), StandardOpenOption.WRITE)) {
            // In one of 256 batches, this byte of the checksum looks like the magic byte of a batch at position 3.
            segment.write(ByteBuffer.wrap(new byte[] {2}), 19);
        }

        var run = CommandRun.of("dump-log", "--verify-index-only", copy.toString());

        assertThat(run.exitCode()).isEqualTo(1);
        assertThat(run.out()).contains("PROBLEM", INDEX, "begins at position 3 of the segment");
    }

    @Test
    void wrongByteAndTornTailAreReported(@TempDir Path logs) throws IOException {
        Path segment = copyOfKept(logs).resolve(SEGMENT);
        try (var file = FileChannel.open(segment, StandardOpenOption.WRITE)) {
            file.write(ByteBuffer.wrap(new byte[] {(byte) 0xee}), 70);
            file.truncate(file.size() - 5);
        }

        var run = CommandRun.of("dump-log", segment.toString(), "-o", "json");

        assertThat(run.exitCode()).isEqualTo(1);
        assertThat(run.err().lines()).hasSize(1);
        assertThat(run.out()).contains("\"crc\":\"WRONG\"", "checksum", "a torn tail");
        assertThat(last(run).get("problems").asInt()).isEqualTo(2);
        assertThat(CommandRun.of("dump-log", "no-such-file").exitCode()).isEqualTo(3);
    }

    private static Path copyOfKept(Path logs) throws IOException {
        Path copy = Files.createDirectory(logs.resolve("kept-0"));
        for (String name : List.of(SEGMENT, INDEX)) {
            Files.copy(kept().resolve(name), copy.resolve(name));
        }
        return copy;
    }

    private static Path kept() {
        return data.resolve("logs").resolve("kept-0");
    }

    private static JsonNode last(CommandRun run) throws IOException {
        List<String> lines = run.out().lines().toList();
        return new ObjectMapper().readTree(lines.getLast());
    }
}
