package io.splashdam.connect.runtime;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.splashdam.broker.Splashdam;
import io.splashdam.connect.file.FileSink;
import io.splashdam.connect.file.LogFiles;
import io.splashdam.pipeline.ConnectSettings;
import io.splashdam.pipeline.ConnectorState;
import io.splashdam.pipeline.internal.task.ConnectRunner;
import io.splashdam.streams.embedded.Embedded;
import io.splashdam.streams.embedded.TopicWriter;
import io.splashdam.streams.engine.log.LogClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.apache.kafka.common.errors.KafkaStorageException;
import org.apache.kafka.common.serialization.Serdes;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Runs connectors on a file system whose free space falls below a twentieth. Skipped if the user must not mount one. */
@EnabledOnOs(OS.LINUX)
class LowDiskIT {
    private static final Duration SOON = Duration.ofSeconds(30);

    @TempDir
    Path temp;

    @Test
    void sourcesAndProducersWaitForSpaceWhileSinksContinue() throws Exception {
        Path disk = Files.createDirectory(temp.resolve("disk"));
        assumeTrue(run("mount", "-t", "tmpfs", "-o", "size=64m", "tmpfs", disk.toString()), "no mount");
        try (Splashdam splashdam = Splashdam.open(disk.resolve("data"), Map.of("journal.bytes", "4mb"));
                var runner = new ConnectRunner("copy", Embedded.on(splashdam).unwrap(LogClient.class))) {
            Embedded.on(splashdam).unwrap(LogClient.class).createTopicIfAbsent("lines", 1, Map.of());
            var writer = TopicWriter.of(splashdam, "lines", Serdes.String(), Serdes.String());
            writer.write("k", "first").get();
            // A twentieth of the disk is 3.2 MiB, and the input has 8 MB.
            Files.write(disk.resolve("other"), new byte[(int) disk.toFile().getUsableSpace() - (7 << 20)]);
            Path input = temp.resolve("input");
            var random = new Random(1);
            List<String> lines =
                    Stream.generate(() -> randomText(random)).limit(1_000).toList();
            Files.write(input, lines);

            runner.source("in", "lines", LogFiles.of(input), ConnectSettings.defaults());

            await().atMost(SOON).until(() -> runner.status("in").state() == ConnectorState.RETRYING);
            assertThat(runner.status("in").error()).contains("is nearly full");
            assertThat(disk.toFile().getUsableSpace()).isGreaterThan(1 << 20);
            assertThatThrownBy(() -> TopicWriter.writeAtomically(List.of(writer.prepare("k", "refused"))))
                    .isInstanceOf(KafkaStorageException.class);
            runner.sink("out", List.of("lines"), FileSink.into(temp.resolve("output")), ConnectSettings.defaults());
            await().atMost(SOON).until(() -> runner.status("out").records() > 0);

            Files.delete(disk.resolve("other"));

            await().atMost(SOON).until(() -> runner.status("out").records() > lines.size());
            assertThat(runner.status("in").records()).isEqualTo(lines.size());
            writer.close();
        } finally {
            assertThat(run("umount", disk.toString())).isTrue();
        }
    }

    private static String randomText(Random random) {
        byte[] bytes = new byte[6_000];
        random.nextBytes(bytes);
        return Base64.getEncoder().encodeToString(bytes);
    }

    private static boolean run(String... command) throws Exception {
        return new ProcessBuilder(command)
                        .redirectErrorStream(true)
                        .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                        .start()
                        .waitFor()
                == 0;
    }
}
