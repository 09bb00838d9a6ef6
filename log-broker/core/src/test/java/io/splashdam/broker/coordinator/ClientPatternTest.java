package io.splashdam.broker.coordinator;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.re2j.Pattern;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(value = 20, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class ClientPatternTest {
    private static final String LIST =
            IntStream.range(0, 500).mapToObj(i -> "orders\\.eu-" + i).collect(Collectors.joining("|", "(", ")"));

    @Test
    void ordinaryPatternsMatch() {
        for (String regex : List.of(
                "(?i)ORDERS.*", "[[:alpha:]]+\\.[a-z]{2}-\\d{1,4}", ".{1,249}", "\\pL+\\Q.\\E.*", "ä|[^]]*", LIST)) {
            assertThat(ClientPattern.compile(regex)).as(regex).accepts("orders.eu-7");
        }
    }

    @Test
    void caseIsIgnoredOnlyInAscii() {
        for (String regex : List.of("(?i)\\x{1C80}", "(?si:\u1C80)", "(?i)[a-\\x{2000}]", "(?i)\\Q\u1C81\\E")) {
            assertThat(ClientPattern.flawOf(regex)).as(regex).contains("only for ASCII");
        }
        for (int code = 0; code <= 0777; code++) {
            String escape = "\\%03o".formatted(code);
            assertThat(ClientPattern.compile("(?i)" + escape + "|[^\\W" + escape + "]x"))
                    .rejects("\u1C80");
        }
    }

    @Test
    void deepAndLargePatternsAreRefused() {
        assertThat(ClientPattern.flawOf("(".repeat(5_000) + ")".repeat(5_000))).contains("nested");
        assertThat(ClientPattern.flawOf("[" + "\\pL".repeat(3_000) + "]")).contains("Unicode classes");
        for (String regex : List.of(
                "()".repeat(5_000),
                "(a{1000}){1000}",
                "(a{1000}[)]){1000}",
                "(a{1000}[])]){1000}",
                "(a{1000}[[:alpha:])]){1000}",
                "(a{1000}\\Q)\\E){1000}",
                "a{1000}(?s){1000}",
                "a{1000}\\Q\\E{1000}")) {
            assertThat(ClientPattern.flawOf(regex)).as(regex).contains("too large");
        }
    }

    @Test
    void theDeepestAcceptedPatternsFitOnTheStack() {
        for (String regex : List.of("()".repeat(999), "a?".repeat(1_700), "a{0,1000}", "(a?){0,450}")) {
            assertThat(ClientPattern.compile(regex)).accepts("");
        }
    }

    @Test
    void sizeIsAnUpperBoundOfTheProgram() {
        String[] tokens =
                "( ) ) (?: (?s) [ [^ ] - [:word:] \\Q \\E \\ \\d \\x{41} a b | * ? {9} {2,9} {9,} {".split(" ");
        var random = new Random(1);
        for (int i = 0; i < 20_000; i++) {
            String regex =
                    random.ints(8, 0, tokens.length).mapToObj(at -> tokens[at]).collect(Collectors.joining());
            if (ClientPattern.flawOf(regex) == null) {
                assertThat((long) Pattern.compile(regex).programSize())
                        .as(regex)
                        .isLessThanOrEqualTo(PatternShape.sizeOf(regex) + 4);
            }
        }
    }

    @Test
    void namesThatFillALargeHeapDoNotKeepTheCoordinatorBusy() {
        List<String> names = Collections.nCopies(500, "a".repeat(30_000));

        assertThat(ClientPattern.isAffordable(List.of("(.*a){30}"), names)).isFalse();
        assertThat(ClientPattern.isAffordable(List.of("orders-.*"), names)).isTrue();
    }

    @Test
    void manyPrefixesAreAffordable() {
        List<String> names = Collections.nCopies(5_000, "a".repeat(40));
        List<String> prefixes = IntStream.range(0, 50)
                .mapToObj(i -> "team-" + i + "\\.orders\\.")
                .toList();
        String any = String.join("|", prefixes);

        for (String regex : List.of("^(" + any + ").*", "(dev|prod)-(" + any + ")\\w+", any.replace("|", ".*|"))) {
            assertThat(ClientPattern.isAffordable(List.of(regex), names))
                    .as(regex)
                    .isTrue();
        }
        assertThat(ClientPattern.isAffordable(
                        prefixes.stream().map(each -> each + ".*").toList(), names))
                .isTrue();
    }

    @Test
    void whatCanRunAtManyPositionsIsNotTakenForAPrefix() {
        List<String> names = Collections.nCopies(5_000, "a".repeat(200));
        String wide = "a|".repeat(400) + "a";

        for (String start : List.of(".*", "(a*|b)", "a{0,99}", "(^|a)".repeat(40), "(\\B|a)".repeat(40))) {
            assertThat(ClientPattern.isAffordable(List.of(start + "(" + wide + ")"), names))
                    .as(start)
                    .isFalse();
        }
        for (String end : List.of("*", "(?s)+", "\\Q\\E*")) {
            assertThat(ClientPattern.isAffordable(List.of("(" + wide + ")" + end), names))
                    .as(end)
                    .isFalse();
        }
    }

    @Test
    void matchingIsBoundedByTheNames() {
        List<String> names = Collections.nCopies(5_000, "a".repeat(100));
        String wide = "(.*a){600}";

        assertThat(ClientPattern.isAffordable(List.of(LIST, "a.*"), names)).isTrue();
        assertThat(ClientPattern.isAffordable(List.of(wide), names.subList(0, 5)))
                .isTrue();
        assertThat(ClientPattern.isAffordable(List.of(wide), names)).isFalse();
        assertThat(ClientPattern.isAffordable(Collections.nCopies(1_000, "a.*"), names))
                .isFalse();
    }
}
