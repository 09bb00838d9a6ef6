package io.splashdam.pipeline.internal.graph;

import io.splashdam.broker.config.setting.PropertiesText;
import io.splashdam.pipeline.PipelineException;
import io.splashdam.pipeline.PipelineException.Reason;
import java.io.IOException;
import java.nio.charset.MalformedInputException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reads the keys of a pipeline from its file and from the command line. {@link PipelineSettings} interprets them. */
public final class PipelineFile {
    private static final Logger log = LoggerFactory.getLogger(PipelineFile.class);

    private PipelineFile() {}

    /** Returns the keys of {@code --command-config}, the file or builder, {@code --set} and the options. Later arguments take precedence. */
    public static Map<String, String> keys(
            @Nullable Path clientFile,
            Map<String, String> declared,
            List<String> settings,
            Map<String, String> options) {
        Map<String, String> keys = new TreeMap<>(clientFile == null ? Map.of() : readClient(clientFile));
        override(keys, declared);
        Map<String, String> set = new TreeMap<>();
        for (String setting : settings) {
            int equals = setting.indexOf('=');
            if (equals < 1) {
                throw PipelineSettings.usage("--set " + setting + ": expected key=value");
            }
            set.put(setting.substring(0, equals), setting.substring(equals + 1));
        }
        override(keys, set);
        override(keys, options);
        return keys;
    }

    private static void override(Map<String, String> keys, Map<String, String> later) {
        Map<String, String> renamed = new TreeMap<>(later);
        String servers = renamed.remove("bootstrap.servers");
        if (servers != null
                && !renamed.computeIfAbsent("bootstrap", any -> servers).equals(servers)) {
            throw PipelineSettings.usage("bootstrap.servers=" + servers + " contradicts bootstrap; keep one of them");
        }
        if (renamed.containsKey("embedded") || renamed.containsKey("bootstrap")) {
            keys.remove("embedded");
            keys.remove("bootstrap");
        }
        keys.putAll(renamed);
    }

    /**
     * Reads a file. If it does not contain {@code application.id}, the id is the name of the file.
     *
     * @throws PipelineException if the file cannot be read
     */
    public static Map<String, String> read(Path file) {
        Map<String, String> read = readKeys(file);
        String name = String.valueOf(file.getFileName());
        read.putIfAbsent("application.id", name.contains(".") ? name.substring(0, name.lastIndexOf('.')) : name);
        return read;
    }

    /** Reads the address and the security settings in the file of a Kafka client. */
    private static Map<String, String> readClient(Path file) {
        Map<String, String> read = readKeys(file);
        String bootstrap = read.get("bootstrap.servers");
        read.keySet().removeIf(key -> !key.matches("(security|sasl|ssl)\\..*"));
        if (bootstrap != null) {
            read.put("bootstrap", bootstrap);
        }
        return read;
    }

    private static Map<String, String> readKeys(Path file) {
        Map<String, String> read = new TreeMap<>();
        // Properties.load passes each line to put().
        @SuppressWarnings("serial")
        Properties properties = new Properties() {
            @Override
            public synchronized @Nullable Object put(Object key, Object value) {
                // A value that is only whitespace was escaped, such as \t.
                String text = value.toString();
                if (read.put(key.toString(), text.isBlank() ? text : text.trim()) != null) {
                    log.warn("{} contains {} more than once; only the last value has an effect", file, key);
                }
                return null;
            }
        };
        try {
            PropertiesText.load(Files.readString(file), properties);
        } catch (NoSuchFileException e) {
            throw new PipelineException(Reason.NOT_FOUND, "there is no file " + file);
        } catch (MalformedInputException e) {
            throw new PipelineException(Reason.INVALID, file + " is not UTF-8", e);
        } catch (IOException | IllegalArgumentException e) {
            throw new PipelineException(Reason.INVALID, file + " cannot be read: " + e.getMessage(), e);
        }
        return read;
    }
}
