package io.splashdam.streams.engine.topology;

/** Replaces the class of this name in {@code splashdam-streams-api}. */
final class ArtifactProfile {
    private ArtifactProfile() {}

    static Profile get() {
        return Profile.KAFKA_STREAMS;
    }
}
