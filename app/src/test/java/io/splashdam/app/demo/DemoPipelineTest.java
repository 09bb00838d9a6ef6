package io.splashdam.app.demo;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.app.CommandRun;
import org.junit.jupiter.api.Test;

/** Runs the first command of the README: two files, two chained topologies and an embedded broker. */
class DemoPipelineTest {
    @Test
    void airlinesAreRankedByDayAndAirport() {
        CommandRun run = CommandRun.of("demo");

        assertThat(run.exitCode()).as(run.err()).isZero();
        // The widths of columns, the bars and the locale's separator of thousands are ignored.
        var ranking = run.out()
                .lines()
                .map(String::strip)
                .filter(line -> line.startsWith("2013-"))
                .map(line ->
                        line.replaceAll("[^\\w -]", "").replaceAll(" +", " ").strip());
        assertThat(ranking)
                .containsExactly(
                        "2013-03-09 EWR 1 United Air Lines Inc 2009",
                        "2013-03-09 EWR 2 ExpressJet Airlines Inc 1042",
                        "2013-03-09 EWR 3 US Airways Inc 271",
                        "2013-03-09 JFK 1 JetBlue Airways 3337",
                        "2013-03-09 JFK 2 American Airlines Inc 591",
                        "2013-03-09 JFK 3 Envoy Air 338",
                        "2013-03-09 LGA 1 American Airlines Inc 367",
                        "2013-03-09 LGA 2 JetBlue Airways 351",
                        "2013-03-09 LGA 3 Delta Air Lines Inc 208",
                        "2013-03-10 EWR 1 ExpressJet Airlines Inc 3098",
                        "2013-03-10 EWR 2 United Air Lines Inc 1967",
                        "2013-03-10 EWR 3 Envoy Air 102",
                        "2013-03-10 JFK 1 JetBlue Airways 2988",
                        "2013-03-10 JFK 2 Endeavor Air Inc 646",
                        "2013-03-10 JFK 3 American Airlines Inc 364",
                        "2013-03-10 LGA 1 JetBlue Airways 940",
                        "2013-03-10 LGA 2 American Airlines Inc 568",
                        "2013-03-10 LGA 3 Delta Air Lines Inc 193");
    }
}
