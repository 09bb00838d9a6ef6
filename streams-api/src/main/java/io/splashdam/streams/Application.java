package io.splashdam.streams;

/**
 * Provides the topology that {@code splashdam run --app CLASS} starts. The class needs a public constructor without
 * parameters. A class with a method {@code public static Topology topology()} need not implement this interface.
 */
public interface Application {
    /** Returns the topology. */
    Topology topology(StreamsConfig config);

    /** Returns the settings to use. The argument contains those of the command line. */
    default StreamsConfig configure(StreamsConfig config) {
        return config;
    }
}
