package io.splashdam.streams.engine.topology;

/** Chooses the profile of this artifact. The artifact {@code kafka-streams} has its own version of this class. */
final class ArtifactProfile {
    private ArtifactProfile() {}

    static Profile get() {
        return Profile.SPLASHDAM;
    }
}
