package io.splashdam.perf.compare.features;

import io.splashdam.perf.cluster.LocalCluster;
import io.splashdam.perf.compare.Bench;
import io.splashdam.perf.compare.features.HttpLoad.Request;
import io.splashdam.perf.compare.features.Sales.Sale;
import io.splashdam.perf.embedded.streams.EmbeddedEngine;
import io.splashdam.perf.load.LoadFailure;
import io.splashdam.pipeline.Pipeline;
import io.splashdam.streams.kstream.Consumed;
import io.splashdam.streams.kstream.Materialized;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Asks a table for the latest sale of a customer. The baseline has the sales in a map. */
final class QueryTrial implements Trial {
    private static final String STORE = "/stores/latest/";

    private final List<Request> requests = new ArrayList<>();
    private final Map<String, Sale> latest = new HashMap<>();
    private final EmbeddedEngine engine;

    private record Answer(String key, Sale value) {}

    QueryTrial(long records, Path directory, Bench bench) throws LoadFailure {
        for (Sale sale : Sales.first(records)) {
            requests.add(new Request(STORE + sale.customer(), null));
            latest.put(sale.customer(), sale);
        }
        this.engine = SinkTrial.withSales(records, directory, Sale::customer);
    }

    @Override
    public Object runFeature(CpuClock clock) throws Exception {
        int port = LocalCluster.freePort();
        try (Pipeline pipeline = Pipeline.builder("queries")
                .set("http", port)
                .application(
                        "app",
                        builder -> builder.table(SinkTrial.TOPIC, Consumed.of(Sale.class), Materialized.as("latest")))
                .build(engine.connection())) {
            pipeline.serve();
            if (!pipeline.awaitCaughtUp(Duration.ofMinutes(5))) {
                throw new LoadFailure("the table has not been filled", null);
            }
            return HttpLoad.send(requests, port, clock);
        }
    }

    @Override
    public Object runBaseline(CpuClock clock) throws Exception {
        return HttpLoad.send(
                requests,
                (path, body) -> {
                    String key = path.substring(STORE.length());
                    return Sales.JSON.writeValueAsString(new Answer(key, Objects.requireNonNull(latest.get(key))));
                },
                clock);
    }

    @Override
    public void close() {
        engine.close();
    }
}
