package io.splashdam.pipeline.reset;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Checks which topics and stages a reset claims. */
class ScopeTest {
    private static final ResetStage SOURCE =
            new ResetStage(StageKind.SOURCE, "in", Set.of(), Set.of("raw"), "bad", null);
    private static final ResetStage CLEAN = application("clean", "raw", "mid");
    private static final ResetStage SUM = application("sum", "mid", "sums");
    private static final ResetStage ARCHIVE =
            new ResetStage(StageKind.SINK, "archive", Set.of("raw"), Set.of(), null, null);
    private static final List<ResetStage> ALL = List.of(SOURCE, CLEAN, SUM, ARCHIVE);

    @Test
    void anEmptiedTopicResetsItsWritersAndReaders() {
        Scope scope = new Scope(ALL, List.of(SUM), Set.of("mid", "sums"));

        assertThat(scope.reset()).containsExactly(CLEAN, SUM);
        assertThat(scope.writtenAgain())
                .as("dead letters that the source writes too")
                .containsExactly("bad");
    }

    @Test
    void theTopicsOfLoopsAndSourcesMayHaveInput() {
        Scope scope = Scope.ofApplications(List.of(SOURCE, SUM, application("back", "sums", "mid")));

        assertThat(List.of("raw", "mid", "sums", "other"))
                .filteredOn(scope::mayHaveInput)
                .containsExactly("raw", "mid", "sums");
    }

    @Test
    void anApplicationDoesNotClaimTheTopicsOfOneWithALongerOrShorterId() {
        Set<String> topics = Set.of(
                "a-x-changelog",
                "a-page-views-rehash-repartition",
                "a-KSTREAM-MAP-0000000001-repartition",
                "a-store-definitions",
                "a-b-own-changelog",
                "a-b-x-changelog",
                "a-b-y-changelog",
                "a-b-store-definitions",
                "a-c-x-changelog",
                "a-out");
        Map<String, Set<String>> claims = Map.of("a", Set.of("a-b-own-changelog"), "a-b", Set.of("a-b-x-changelog"));

        InternalTopics shorter =
                InternalTopics.of("a", false, topics, claims.keySet(), id -> claims.getOrDefault(id, Set.of()));
        InternalTopics longer =
                InternalTopics.of("a-b", false, topics, claims.keySet(), id -> claims.getOrDefault(id, Set.of()));

        assertThat(shorter.own())
                .containsExactlyInAnyOrder(
                        "a-page-views-rehash-repartition",
                        "a-KSTREAM-MAP-0000000001-repartition",
                        "a-store-definitions",
                        "a-b-own-changelog");
        assertThat(shorter.doubtful()).containsExactly("a-b-y-changelog", "a-c-x-changelog", "a-x-changelog");
        assertThat(longer.own()).containsExactly("a-b-store-definitions", "a-b-x-changelog");
        assertThat(longer.doubtful()).containsExactly("a-b-y-changelog");
    }

    @Test
    void aChangelogIsClaimedByItsNameOnlyIfTheStoresAreUnknown() {
        Set<String> topics = Set.of("orders-db-changelog");

        assertThat(InternalTopics.of("orders", false, topics, Set.of(), id -> Set.of())
                        .own())
                .isEqualTo(topics);
        assertThat(InternalTopics.of("orders", true, topics, Set.of(), id -> Set.of())
                        .doubtful())
                .isEqualTo(topics);
    }

    private static ResetStage application(String id, String input, String output) {
        var application = new StageApplication(Set.of(), Set.of(), Set.of(), Path.of("state"), false);
        return new ResetStage(StageKind.APPLICATION, id, Set.of(input), Set.of(output), "bad", application);
    }
}
