package io.splashdam.tests.streams.dropin;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.example.dropin.InvalidCalls;
import org.junit.jupiter.api.Test;

/** Compares how both libraries react to null and to invalid arguments. */
class ArgumentsIT {
    private static final String IN_BUILD = "in build(): ";

    /** Kafka Streams accepts these values, and fails when it uses them. Splashdam rejects them in the call. */
    private static final List<Pattern> REJECTED_AT_ONCE = List.of(
                    "AutoOffsetReset#byDuration.* an overflow .*",
                    "BranchedKStream#branch.* null at 0",
                    "(BufferConfig|Materialized|StreamJoined)#withLoggingEnabled.* null .*",
                    "Repartitioned#\\w*umberOfPartitions.* with .*",
                    "\\w+WindowedKStream#emitStrategy.* null .*",
                    "StreamsBuilder#(globalTable|table)\\(String(, Consumed)?\\) with a (long name|name with a space) .*",
                    "Suppressed#until.* null .*",
                    "Suppressed#withName.* with (a long|a name|an empty|two) .*")
            .stream()
            .map(Pattern::compile)
            .toList();

    @Test
    @SuppressWarnings("unchecked")
    void bothLibrariesRejectTheSameArguments() throws Exception {
        Map<String, String> expected = InvalidCalls.outcomes();

        var found = (Map<String, String>) Library.SPLASHDAM.call(InvalidCalls.class, "outcomes");

        // ClassFilesIT reports the methods that only one library has.
        expected.keySet().retainAll(found.keySet());
        assertThat(expected).hasSizeGreaterThan(2000);
        List<String> differences = new ArrayList<>();
        expected.forEach((call, outcome) -> {
            if (!matches(call, outcome, found.get(call))) {
                differences.add(call + ": expected " + outcome + ", but found " + found.get(call));
            }
        });
        assertThat(differences).isEmpty();
    }

    private static boolean matches(String call, String apache, String ours) {
        if (REJECTED_AT_ONCE.stream().anyMatch(pattern -> pattern.matcher(call).matches())) {
            return apache.equals("accepted") && ours.contains("Exception");
        }
        // Only conflicts between nodes have to wait for build(). An invalid argument is rejected in the call.
        String expected = apache.contains("TopologyException") ? apache : apache.replace(IN_BUILD, "");
        // Our exception may have a message where Kafka's has none.
        return normalized(ours).startsWith(normalized(expected));
    }

    /** Kafka Streams has several spellings for the same message. */
    private static String normalized(String outcome) {
        return outcome.replace("can't", "cannot").replaceAll(": (named|joinName|processorName) ", ": name ");
    }
}
