package io.splashdam.app.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.splashdam.app.CommandRun;
import io.splashdam.pipeline.internal.command.RunCommand;
import io.splashdam.pipeline.internal.graph.PipelineDefinition;
import io.splashdam.pipeline.internal.graph.PipelineSettings;
import io.splashdam.shell.ExitCode;
import io.splashdam.shell.Terminal;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

class RunOptionsTest {
    @Test
    void settingsOfTheApplicationAndOfTheClientsAreToldApart() {
        PipelineSettings options = parse(
                "--app",
                "org.example.Pages",
                "--classpath",
                "a.jar" + File.pathSeparator + "b.jar",
                "--bootstrap",
                "host:9092",
                "--set",
                "state.dir=s",
                "--set",
                "producer.linger.ms=5",
                "--set=security.protocol=SSL");
        assertThat(options.classpath()).isEqualTo(List.of("a.jar", "b.jar"));
        assertThat(options.shared())
                .containsOnlyKeys("state.dir", "application.id", "producer.linger.ms", "security.protocol")
                .containsEntry("state.dir", "s")
                .containsEntry("application.id", "Pages");
        assertThat(options.clientSettings()).isEqualTo(Map.of("producer.linger.ms", "5", "security.protocol", "SSL"));
    }

    @Test
    void flagsStandAboveWhatAFileSays(@TempDir Path temp) throws IOException {
        String file = Files.writeString(temp.resolve("pages.properties"), """
                bootstrap=there:9092
                commit.interval.ms=7
                source.in.type=log
                sink.out.topics=t
                """).toString();
        PipelineSettings options = parse(file, "--embedded", "d", "--set", "commit.interval.ms=9");
        assertThat(options.app()).isNull();
        assertThat(options.bootstrap()).isNull();
        assertThat(options.embedded()).isEqualTo(Path.of("d"));
        assertThat(options.connectors()).isEqualTo(Map.of("source.in.type", "log", "sink.out.topics", "t"));
        assertThat(options.shared())
                .isEqualTo(Map.of(
                        "application.id",
                        "pages",
                        "commit.interval.ms",
                        "9",
                        "state.dir",
                        Path.of("d/streams").toString()));
        assertThat(parse(file).bootstrap()).isEqualTo("there:9092");
    }

    @Test
    void theRegistryBelongsToTheEmbeddedBroker(@TempDir Path temp) throws IOException {
        String file = Files.writeString(temp.resolve("p.properties"), "schemas=localhost:1\nsource.in.type=log")
                .toString();
        assertThat(parse(file, "--embedded", "d").broker()).isEqualTo(Map.of("schemas.listener", "localhost:1"));
        assertThat(parse(file, "--embedded", "d", "--schemas", "off").broker()).containsValue("off");
        assertThatThrownBy(() -> parse(file, "--bootstrap", "there:9092")).hasMessageContaining("requires --embedded");
    }

    @Test
    void theLogIsByDefaultInADirectoryWithTheIdOfThePipeline(@TempDir Path temp) throws IOException {
        String file =
                Files.writeString(temp.resolve("pages.properties"), "app=A").toString();

        assertThat(parse(file).embedded()).isEqualTo(Path.of("pages-data"));
        assertThat(parse("--app", "org.example.Pages", "--classpath", "j").embedded())
                .isEqualTo(Path.of("Pages-data"));
    }

    @Test
    void aFileThatIsNotThereIsOneLine() {
        CommandRun run = CommandRun.of("run", "none.properties");

        assertThat(run.err()).isEqualTo("splashdam run: there is no file none.properties\n");
        assertThat(run.exitCode()).isEqualTo(ExitCode.NOT_FOUND.number());
    }

    @Test
    void theFormatOfAPictureNeedsNoFileBeforeIt() {
        String app = TestPipelines.Steps.class.getName();

        CommandRun print = CommandRun.of(
                "print",
                "svg",
                "--app",
                app,
                "--classpath",
                "target",
                "--set=application.id=a",
                "--set=custom.steps=copy:a:b");

        assertThat(print.out()).as(print.err()).contains("<svg");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "--app A --embedded d | FILE, or --app CLASS and --classpath JAR are needed",
                "--app A --classpath j --embedded d --bootstrap h:1 | --embedded and --bootstrap exclude each other",
                "--app A --classpath j --bootstrap h:1 --listen 0 | --listen requires --embedded",
                "--app A --classpath j --embedded d --set x | --set x: expected key=value",
                "--app A --classpath j --embedded d --sett=x=y | Unknown option: '--sett=x=y', did you mean --set?",
                "--app A --classpath j --embedded d --listen x | --listen x: expected a port",
                "--app A --classpath j --embedded d --set ssl.x=1 | --set ssl.x: is a setting of Kafka's clients",
                "--app A --app B --classpath j --embedded d | option '--app' (CLASS) should be specified only once",
                "--app | Missing required parameter for option '--app' (CLASS)"
            })
    void wrongUsageIsReportedInOneLine(String arguments, String message) {
        CommandRun run = CommandRun.of(("run " + arguments).split(" "));
        assertThat(run.err())
                .startsWith("splashdam run: " + message)
                .endsWith("; see `splashdam run --help`\n")
                .hasLineCount(1);
        assertThat(run.exitCode()).isEqualTo(ExitCode.USAGE.number());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "org.example.Absent | target | 3 | there is no class org.example.Absent in [target]",
                "java.lang.String | target | 1 | java.lang.String is not an application: expected `public static"
                        + " Topology",
                "java.lang.String | nowhere.jar | 3 | --classpath: nowhere.jar does not exist"
            })
    void whatCannotBeStartedIsSaidInOneLine(String app, String classpath, int exitCode, String message) {
        CommandRun run = CommandRun.of("run", "--app", app, "--classpath", classpath, "--bootstrap", "127.0.0.1:1");
        assertThat(run.err()).startsWith("splashdam run: " + message).hasLineCount(1);
        assertThat(run.exitCode()).isEqualTo(exitCode);
    }

    /** Returns the settings with which the command would build the pipeline. */
    private static PipelineSettings parse(String... arguments) {
        var parsed = new AtomicReference<PipelineSettings>();
        var command = new RunCommand(Terminal.system(), new FileOrigin() {
            @Override
            public PipelineDefinition define(Map<String, String> keys, PipelineSettings settings) {
                parsed.set(settings);
                throw new CancellationException();
            }
        });
        new CommandLine(command).parseArgs(arguments);
        try {
            command.run();
        } catch (CancellationException e) {
            // The test needs no pipeline.
        }
        return parsed.get();
    }
}
