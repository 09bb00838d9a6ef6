package io.splashdam.app.run;

import io.splashdam.shell.CommandFailure;
import io.splashdam.shell.ExitCode;
import java.io.IOException;
import java.io.Reader;
import java.nio.charset.MalformedInputException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;

/**
 * A properties file that describes a pipeline.
 *
 * <pre>
 *   application.id, state.dir, …                         settings of the application
 *   app, classpath, embedded, bootstrap, listen, http    the same as the flags
 *   source.NAME.type, source.NAME.…                      a source connector
 *   sink.NAME.type, sink.NAME.…                          a sink connector
 * </pre>
 */
final class PipelineFile {
    private PipelineFile() {}

    /**
     * Reads a file. If it does not contain {@code application.id}, the id is the name of the file.
     *
     * @throws CommandFailure if the file cannot be read
     */
    static Map<String, String> read(Path file) {
        Map<String, String> read = load(file);
        String name = String.valueOf(file.getFileName());
        read.putIfAbsent("application.id", name.contains(".") ? name.substring(0, name.lastIndexOf('.')) : name);
        return read;
    }

    /** Reads the address and the security settings in the file of a Kafka client. */
    static Map<String, String> readClient(Path file) {
        Map<String, String> read = load(file);
        String bootstrap = read.get("bootstrap.servers");
        read.keySet().removeIf(key -> !key.matches("(security|sasl|ssl)\\..*"));
        if (bootstrap != null) {
            read.put("bootstrap", bootstrap);
        }
        return read;
    }

    private static Map<String, String> load(Path file) {
        Properties properties = new Properties();
        try (Reader reader = Files.newBufferedReader(file, StandardCharsets.UTF_8)) {
            properties.load(reader);
        } catch (NoSuchFileException e) {
            throw new CommandFailure(ExitCode.NOT_FOUND, "there is no file " + file, "");
        } catch (MalformedInputException e) {
            throw new CommandFailure(ExitCode.USAGE, file + " is not UTF-8", "");
        } catch (IOException | IllegalArgumentException e) {
            throw new CommandFailure(ExitCode.USAGE, file + " cannot be read: " + e.getMessage(), "");
        }
        Map<String, String> read = new TreeMap<>();
        properties
                .stringPropertyNames()
                .forEach(key -> read.put(key, properties.getProperty(key).trim()));
        return read;
    }

    static boolean isConnectors(String key) {
        return key.startsWith("source.") || key.startsWith("sink.");
    }
}
