package io.splashdam.pipeline.internal.fingerprint;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.pipeline.internal.graph.ApplicationLoader;
import java.io.IOException;
import java.net.URL;
import java.nio.file.Path;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Pins the hashes of classes with all kinds of instructions, constants and annotations. Pipelines store their hashes. If
 * one of these changes, programs seem edited after an upgrade, and their users have to recalculate.
 */
class PinnedHashesTest {
    @TempDir
    static Path directory;

    @BeforeAll
    static void compile() throws IOException {
        // Many variables, constants and instructions make the compiler use the wide forms of instructions.
        String constructs = Programs.source("Constructs.txt")
                .replace("MANY_VARIABLES", repeated(300, "int variable%d = i;"))
                .replace("MANY_CALLS", repeated(4200, "text.append(\"%d\");"));
        Programs.compile(directory, Map.of("constructs", constructs, "trips", Programs.source("Trips.txt")));
    }

    private static String repeated(int count, String statement) {
        return IntStream.range(0, count).mapToObj(statement::formatted).collect(joining());
    }

    @Test
    void classesKeepTheirHashes() throws Exception {
        Map<String, String> hashes = new TreeMap<>();
        try (var loader = new ApplicationLoader(new URL[] {directory.toUri().toURL()})) {
            for (Class<?> type : loader.loadClass("constructs.Trips").getNestMembers()) {
                hashes.put(type.getName(), CodeFingerprint.of(type).orElseThrow());
            }
        }

        assertThat(lines(hashes)).isEqualTo("""
                15a75a6b422feee577d953afff6cf344 constructs.Trips
                67bab1372b00ce65aa5b7e8d110ec5a4 constructs.Trips$Annotated
                42df08d2883fa9dd278b09cd277c3c48 constructs.Trips$Annotated$Inner
                508de44c1038b8fc586fb1fe4de4a1b0 constructs.Trips$Circle
                5abca7e6eb87d696405a3828dee80ddb constructs.Trips$Color
                ba7a9ea4687c0c504307ea249898871a constructs.Trips$Color$1
                05f243dcddae65a199b40ddb68606d77 constructs.Trips$Control
                8a0074d56c1c4a32ea991a0fd2795694 constructs.Trips$Control$1
                d29fa419a14cc3316bff80eeddb1f832 constructs.Trips$Generic
                64d4a145d630976a23d7f06ccd5da593 constructs.Trips$Invisible
                45f99b0fe877714dc9746151911591f1 constructs.Trips$Numbers
                04bcba337ab2126a224dd55f1bfac739 constructs.Trips$Plain
                ebdb9441dab93160127ddb924bfaef04 constructs.Trips$Shape
                e40d36eac748724aa62136b901f44026 constructs.Trips$Square
                5e09c9fb278e94b7611452889e6875d1 constructs.Trips$Statics
                04bcba337ab2126a224dd55f1bfac739 constructs.Trips$Values
                """);
    }

    @Test
    void statementsAmongOthersKeepTheirHashes() throws Exception {
        assertThat(lines(Programs.hashes(directory, "constructs"))).isEqualTo("""
                2900014ddc7fc270edd17c36f8b43989 choice
                381330b73f74dbb5a4ad7c371cbf2d79 loop
                """);
    }

    @Test
    void applicationsKeepTheirHashes() throws Exception {
        assertThat(lines(Programs.hashes(directory, "trips"))).isEqualTo("""
                1e80c6a0f23601c5ee55e78039a64dd1 bean
                d81b3ef5b11a58b4f69d4867a5c38032 bills
                d45ce479b4314fb5f2098be1aa3687fc choice
                f71e5f65ea9288acc474fa227285bdc5 first
                46a0fce2cb1c10bda373e2e8a4d0b2ac limits
                3d76cf0b490ae279a5816b03e937b155 ranks
                d38cc503de7aac837f93e8df8d0850f3 second
                """);
    }

    private static String lines(Map<String, String> hashes) {
        return hashes.entrySet().stream()
                .map(each -> each.getValue() + " " + each.getKey() + "\n")
                .collect(joining());
    }
}
