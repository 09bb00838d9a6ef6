package io.splashdam.app.run;

import io.splashdam.shell.CommandFailure;
import io.splashdam.shell.ExitCode;
import java.io.File;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The options of {@code splashdam run}.
 *
 * @param app name of the application's class; null to run only connectors
 * @param classpath jars and directories that contain the application
 * @param embedded data directory of a broker in this process; null if {@code bootstrap} is set
 * @param bootstrap address of a cluster; null if {@code embedded} is set
 * @param listen port on which the embedded broker accepts Kafka clients; null for none
 * @param http address on which the stores can be queried over HTTP; null for none
 * @param isEnding true to exit when all existing data has been read, processed and written
 * @param isKeepingWindows true to keep open windows open in this case
 * @param print format in which the topology is printed instead of run: {@code text}, {@code mermaid} or {@code svg}
 * @param settings settings of the application by their names in {@code StreamsConfig}
 * @param clientSettings those of the settings that are only for Kafka's clients, which connectors use too
 * @param connectors definitions of connectors: the lines of the file that begin with {@code source.} or {@code sink.}
 */
record RunOptions(
        @Nullable String app,
        List<Path> classpath,
        @Nullable Path embedded,
        @Nullable String bootstrap,
        @Nullable Integer listen,
        @Nullable String http,
        boolean isEnding,
        boolean isKeepingWindows,
        @Nullable String print,
        Map<String, String> settings,
        Map<String, String> clientSettings,
        Map<String, String> connectors) {
    private static final List<String> PICTURES = List.of("text", "mermaid", "svg");
    private static final Set<String> CLIENT_PREFIXES =
            Set.of("security.", "sasl.", "ssl.", "consumer.", "producer.", "admin.");
    private static final Set<String> CLIENT_KEYS = Set.of("cluster.timeout.ms", "replication.factor");

    /**
     * Combines the options of a command line with the settings of a file, and validates them. Options take precedence.
     *
     * @param file the contents of the file: options, connectors and settings
     * @throws CommandFailure if the options are invalid
     */
    static RunOptions of(RunCommand command, Map<String, String> file) {
        Map<String, String> ofFile = new LinkedHashMap<>(file);
        String app = first(command.app, ofFile.remove("app"));
        String classpathOfFile = ofFile.remove("classpath");
        List<String> classpath =
                command.classpath.isEmpty() && classpathOfFile != null ? List.of(classpathOfFile) : command.classpath;
        String embeddedOfFile = ofFile.remove("embedded");
        String bootstrapOfFile = ofFile.remove("bootstrap");
        boolean isPlaceGiven = command.embedded != null || command.bootstrap != null;
        String embedded = isPlaceGiven ? command.embedded : embeddedOfFile;
        String bootstrap = isPlaceGiven ? command.bootstrap : bootstrapOfFile;
        String listen = first(command.listen, ofFile.remove("listen"));
        String http = first(command.http, ofFile.remove("http"));
        Map<String, String> connectors = new LinkedHashMap<>();
        ofFile.forEach((key, value) -> {
            if (PipelineFile.isConnectors(key)) {
                connectors.put(key, value);
            }
        });
        ofFile.keySet().removeAll(connectors.keySet());
        if (app == null ? connectors.isEmpty() : file.isEmpty() && classpath.isEmpty()) {
            throw usage("--app CLASS and --classpath JAR are needed");
        }
        String print = command.print;
        if (print != null && !PICTURES.contains(print)) {
            throw usage("--print " + print + ": expected one of " + PICTURES);
        }
        if (print == null && (embedded == null) == (bootstrap == null)) {
            throw usage("exactly one of --embedded DIR and --bootstrap HOST:PORT is needed");
        }
        if (listen != null && embedded == null) {
            throw usage("--listen requires --embedded");
        }
        Map<String, String> settings = new LinkedHashMap<>(ofFile);
        for (String setting : command.settings) {
            int equals = setting.indexOf('=');
            if (equals < 1) {
                throw usage("--set " + setting + ": expected key=value");
            }
            String key = setting.substring(0, equals);
            String value = setting.substring(equals + 1);
            if (PipelineFile.isConnectors(key)) {
                connectors.put(key, value);
            } else {
                settings.put(key, value);
            }
        }
        if (command.isKeepingWindows && !command.isEnding) {
            throw usage("--keep-windows requires --exit-at-end");
        }
        Map<String, String> clientSettings = new LinkedHashMap<>(settings);
        clientSettings.keySet().removeIf(key -> !isClients(key));
        if (embedded != null && !clientSettings.isEmpty()) {
            throw usage("--set " + clientSettings.keySet().iterator().next()
                    + ": is a setting of Kafka's clients, which requires --bootstrap");
        }
        if (app != null) {
            settings.putIfAbsent("application.id", app.substring(app.lastIndexOf('.') + 1));
        }
        settings.putIfAbsent(
                "state.dir", embedded == null ? "splashdam-streams" : embedded + File.separator + "streams");
        return new RunOptions(
                app,
                paths(classpath),
                embedded == null ? null : Path.of(embedded),
                bootstrap,
                listen == null ? null : port(listen),
                http,
                command.isEnding,
                command.isKeepingWindows,
                print,
                settings,
                clientSettings,
                connectors);
    }

    private static boolean isClients(String key) {
        return CLIENT_KEYS.contains(key) || CLIENT_PREFIXES.stream().anyMatch(key::startsWith);
    }

    private static @Nullable String first(@Nullable String option, @Nullable String ofFile) {
        return option == null ? ofFile : option;
    }

    private static List<Path> paths(List<String> classpath) {
        return classpath.stream()
                .flatMap(Pattern.compile(File.pathSeparator, Pattern.LITERAL)::splitAsStream)
                .filter(path -> !path.isEmpty())
                .map(Path::of)
                .toList();
    }

    private static int port(String text) {
        try {
            int port = Integer.parseInt(text.substring(text.lastIndexOf(':') + 1));
            if (port >= 0 && port < 65_536) {
                return port;
            }
        } catch (NumberFormatException e) {
            // The exception below reports it.
        }
        throw usage("--listen " + text + ": expected a port");
    }

    private static CommandFailure usage(String what) {
        return new CommandFailure(ExitCode.USAGE, what + "; see `splashdam run --help`", "");
    }
}
