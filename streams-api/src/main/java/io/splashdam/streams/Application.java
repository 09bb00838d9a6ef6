package io.splashdam.streams;

import io.splashdam.engine.topology.ProcessorTopology;

/**
 * A topology that {@code splashdam run --app CLASS} starts. The class needs a public constructor without parameters. One that needs no
 * settings can do without this interface: a {@code public static ProcessorTopology topology()} is enough.
 *
 * <pre>{@code
 * public final class Pages implements Application {
 *     public ProcessorTopology topology(AppConfig config) {
 *         StreamsBuilder builder = new StreamsBuilder();
 *         builder.stream("visits", Consumed.with(Serdes.String(), Serdes.String())).groupByKey().count().toStream().to("pages");
 *         return builder.build();
 *     }
 * }
 * }</pre>
 */
public interface Application {
    ProcessorTopology topology(AppConfig config);

    /** The settings, as {@code --set} gave them; here serdes can be added. */
    default AppConfig configure(AppConfig config) {
        return config;
    }
}
