package io.splashdam.tests.streams.dropin;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.example.dropin.DriverDetails;
import org.example.dropin.DriverPrograms;
import org.example.dropin.MetricPrograms;
import org.example.dropin.SuppressedTotals;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the same compiled programs with the test drivers of both libraries. */
class DriverIT {
    @Test
    void reportsTheSameMetrics() throws Exception {
        List<String> expected = MetricPrograms.sensors();

        assertThat(expected).hasSize(7);
        assertThat(Library.SPLASHDAM.call(MetricPrograms.class, "sensors")).isEqualTo(expected);
    }

    @Test
    void storesHaveTheSameMetrics() throws Exception {
        List<String> expected = MetricPrograms.stores();

        assertThat(expected).hasSizeGreaterThan(20);
        assertThat(Library.SPLASHDAM.call(MetricPrograms.class, "stores")).isEqualTo(expected);
    }

    @Test
    void messagesNameTheCallsOfTheProgram() throws Exception {
        assertThat((String) Library.SPLASHDAM.call(DriverDetails.class, "missingSerde"))
                .contains("operator stream in (DriverDetails.java:");
    }

    @Test
    void onlyKafkaStreamsSubtractsSuppressedValues() throws Exception {
        assertThat(SuppressedTotals.totals()).containsExactly("time limit: 4", "final windows: 3");
        assertThat(Library.SPLASHDAM.call(SuppressedTotals.class, "totals"))
                .isEqualTo(List.of("time limit: 7", "final windows: 4"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"deletionInATableJoin", "serdeWithTopicsAndHeaders", "serdeOfAStore"})
    void observesTheSameWithBothLibraries(String method) throws Exception {
        Object expected = DriverPrograms.class.getMethod(method).invoke(null);

        assertThat((List<?>) expected).isNotEmpty();
        assertThat(Library.SPLASHDAM.call(DriverPrograms.class, method)).isEqualTo(expected);
    }

    @ParameterizedTest
    @ValueSource(strings = {"topicsOfAPattern", "ownInput", "whatIsMissing", "descriptions", "optimizedProcessors"})
    void behavesLikeTheDriverOfKafkaStreams(String method) throws Exception {
        Object expected = DriverDetails.class.getMethod(method).invoke(null);

        assertThat((List<?>) expected).hasSizeGreaterThan(2);
        assertThat(Library.SPLASHDAM.call(DriverDetails.class, method)).isEqualTo(expected);
    }
}
