package io.splashdam.tests.streams.dropin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.example.dropin.dsl.DslPrograms;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/** Runs the same compiled programs with both libraries, and compares what they observe line by line. */
class DslProgramsIT {

    @TestFactory
    Stream<DynamicTest> observesTheSameWithBothLibraries() throws Exception {
        Map<String, List<String>> expected = DslPrograms.observe();
        Map<?, ?> found = (Map<?, ?>) Library.SPLASHDAM.call(DslPrograms.class, "observe");
        return expected.keySet().stream()
                .map(name -> dynamicTest(name, () -> expectSame(name, expected.get(name), (List<?>) found.get(name))));
    }

    /** The message shows the lines around the first difference. */
    private static void expectSame(String name, List<String> expected, List<?> found) {
        assertThat(expected).as(name).isNotEmpty();
        int same = 0;
        while (same < Math.min(expected.size(), found.size())
                && expected.get(same).equals(found.get(same))) {
            same++;
        }
        int from = Math.max(0, same - 1);
        assertThat(found.subList(from, Math.min(found.size(), same + 3)))
                .as("%s, from line %d", name, from)
                .isEqualTo(expected.subList(from, Math.min(expected.size(), same + 3)));
    }
}
