package io.splashdam.connect.internal.types;

import static io.splashdam.pipeline.internal.graph.PipelineSettings.take;
import static io.splashdam.pipeline.internal.graph.PipelineSettings.usage;

import io.splashdam.pipeline.connector.SinkConnector;
import io.splashdam.pipeline.connector.SourceConnector;
import io.splashdam.pipeline.internal.graph.ConnectorProperties;
import io.splashdam.pipeline.internal.graph.ConnectorTypes;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Provides the connectors of this module to the keys of a pipeline. It is public because it is loaded as a service. */
public final class BuiltInTypes implements ConnectorTypes {
    /** Replaces {@code sink.out.database=shop} with the keys behind {@code database.shop.}, unless the sink has its own. */
    @Override
    public void insertShared(Map<String, String> connectors, Map<String, String> others) {
        Map<String, Map<String, String>> databases = new TreeMap<>();
        Map<String, String> references = take(
                connectors,
                key -> key.matches("[^.]+\\.[^.]+\\.database")
                        && "jdbc".equals(connectors.get(key.replaceFirst("database$", "type"))));
        references.forEach((reference, name) -> {
            String from = "database." + name + ".";
            Map<String, String> keys =
                    databases.computeIfAbsent(name, any -> take(others, key -> key.startsWith(from)));
            if (!keys.containsKey(from + "url")) {
                throw usage(reference + "=" + name + ": there is no such database; correct the name, or add " + from
                        + "url");
            }
            keys.forEach((key, value) -> {
                String setting = key.substring(from.length());
                if (!setting.matches("url|user|password|driver\\..+|connection\\.timeout\\.ms")) {
                    throw usage(
                            key
                                    + " is not a known setting; expected url, user, password, driver.… or connection.timeout.ms");
                }
                connectors.putIfAbsent(reference.replaceFirst("database$", "") + setting, value);
            });
        });
    }

    @Override
    public SourceConnector source(ConnectorProperties properties) {
        return SourceTypes.of(properties);
    }

    @Override
    public SinkConnector sink(ConnectorProperties properties) {
        return SinkTypes.of(properties);
    }

    @Override
    public SourceConnector sampleReader(@Nullable SourceConnector original, Path file, @Nullable String keyField) {
        return ReadOnlySources.ofSample(original, file, keyField);
    }

    @Override
    public Optional<SourceConnector> readOnly(SourceConnector original) {
        return ReadOnlySources.of(original);
    }
}
