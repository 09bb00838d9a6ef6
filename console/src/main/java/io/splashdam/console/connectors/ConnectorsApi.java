package io.splashdam.console.connectors;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.splashdam.broker.console.ConnectorReport;
import io.splashdam.console.http.Call;
import io.splashdam.console.http.Listing;
import io.splashdam.console.http.Permission;
import io.splashdam.console.http.Refusal;
import io.splashdam.console.http.Routes;
import io.splashdam.console.snapshot.ConnectorState;
import io.splashdam.console.watch.History;
import io.splashdam.console.watch.Monitor;
import io.splashdam.console.watch.Series;
import java.util.Map;
import java.util.stream.Stream;

/** Serves the connectors of the pipelines that the user may see. Thread-safe. */
public record ConnectorsApi(Monitor monitor) {
    record Row(
            String id,
            double rate,
            long lag,
            long lagMs,
            @JsonUnwrapped ConnectorReport report) {
        static Row of(ConnectorState state) {
            return new Row(state.id(), state.rate(), state.lag(), state.lagMs(), state.report());
        }
    }

    record Details(Row connector, History.Points rateHistory) {}

    /** Adds the routes. */
    public void addTo(Routes routes) {
        routes.get(
                "connectors",
                call -> Listing.of(
                                call,
                                visible(call),
                                ConnectorState::id,
                                Map.of("rate", ConnectorState::rate, "lagMs", each -> (double) each.lagMs()))
                        .map(Row::of));
        routes.get(
                "connectors/{id}",
                call -> visible(call)
                        .filter(each -> each.id().equals(call.path("id")))
                        .map(each -> new Details(
                                Row.of(each), monitor.history().of(Series.Metric.CONNECTOR_RATE.of(each.id()))))
                        .findFirst()
                        .orElseThrow(() -> Refusal.notFound("No connector " + call.path("id") + " is running.")));
    }

    private Stream<ConnectorState> visible(Call call) {
        return monitor.snapshot().connectors().values().stream()
                .filter(each -> call.user()
                        .allows(Permission.ofApplication(each.report().pipeline())));
    }
}
