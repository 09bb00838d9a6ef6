package io.splashdam.connect.internal.file.data;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class PathOrderTest {
    private final Random random = new Random(126);

    private List<String> paths(String characters) {
        return Stream.generate(() -> random.ints(random.nextInt(7), 0, characters.length())
                        .mapToObj(i -> characters.substring(i, i + 1))
                        .collect(Collectors.joining()))
                .limit(400)
                .distinct()
                .toList();
    }

    @Test
    void numbersHaveTheOrderOfTheirValuesAndIdsThatOfTheirTexts() {
        assertThat(List.of("", "01H10Z", "01H9AZ", "a/08/c", "a/9/b", "a/10/a", "a/11", "v9.csv", "v10.csv"))
                .isSortedAccordingTo(PathOrder::compare);
    }

    @Test
    void aDateWithASuffixStaysAmongItsNeighbours() {
        assertThat(List.of("p-20260109.csv", "p-20260109b.csv", "p-20260110.csv", "p-20270101.csv"))
                .isSortedAccordingTo(PathOrder::compare);
        assertThat(List.of("2026-01-08", "2026-01-09T1200", "2026-01-09v2", "2026-01-10", "2026-01-19v2", "2026-01-20"))
                .isSortedAccordingTo(PathOrder::compare);
    }

    @Test
    void pathsWithoutDigitsHaveTheOrderOfTheirTexts() {
        assertThat(paths("aB_/-.é").stream().sorted(PathOrder::compare)).isSorted();
    }

    @Test
    void theOrderIsTotal() {
        List<String> sorted =
                paths("0019a/_-").stream().sorted(PathOrder::compare).toList();
        for (int i = 0; i < sorted.size(); i++) {
            for (int j = 0; j < sorted.size(); j++) {
                assertThat(Integer.signum(PathOrder.compare(sorted.get(i), sorted.get(j))))
                        .as("%s and %s", sorted.get(i), sorted.get(j))
                        .isEqualTo(Integer.compare(i, j));
            }
        }
    }
}
