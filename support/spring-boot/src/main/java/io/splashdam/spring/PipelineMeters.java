package io.splashdam.spring;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.splashdam.broker.console.Site;
import io.splashdam.broker.observe.MetricSample;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.ApplicationListener;

/**
 * Copies the pipeline's metrics to Micrometer, whose registry for Prometheus gives them their usual names again. Tasks and partitions
 * come and go, so a thread of this class adds and removes the meters. Its lock protects them.
 */
final class PipelineMeters implements ApplicationListener<ApplicationReadyEvent>, AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(PipelineMeters.class);

    /** Each refresh asks the brokers for the end offsets of the inputs. */
    private static final long REFRESH_INTERVAL_S = 5;

    private final Site site;
    private final MeterRegistry registry;
    private final Map<Series, Registered> meters = new HashMap<>();
    private final ScheduledExecutorService refresher = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().name("splashdam-meters").daemon().factory());

    private record Series(String name, List<String> labels) {}

    private record Registered(Meter meter, AtomicReference<Double> value) {}

    PipelineMeters(Site site, MeterRegistry registry) {
        this.site = site;
        this.registry = registry;
        var _ = refresher.scheduleWithFixedDelay(
                this::tryToRefresh, REFRESH_INTERVAL_S, REFRESH_INTERVAL_S, TimeUnit.SECONDS);
    }

    @Override
    public void onApplicationEvent(ApplicationReadyEvent event) {
        tryToRefresh();
    }

    private void tryToRefresh() {
        try {
            refresh();
        } catch (RuntimeException e) {
            log.warn("The meters of the pipeline keep their last values", e);
        }
    }

    synchronized void refresh() {
        if (refresher.isShutdown()) {
            return;
        }
        Map<Series, Registered> gone = new HashMap<>(meters);
        for (MetricSample sample : site.metricSamples()) {
            // Spring Boot has its own meters for the process and the JVM.
            if (sample.name().startsWith("splashdam_") || sample.name().startsWith("kafka_")) {
                var series = new Series(sample.name(), sample.labels());
                meters.computeIfAbsent(series, _ -> register(sample)).value().set(sample.value());
                gone.remove(series);
            }
        }
        gone.values().forEach(each -> registry.remove(each.meter()));
        meters.keySet().removeAll(gone.keySet());
    }

    private Registered register(MetricSample sample) {
        var value = new AtomicReference<>(sample.value());
        String name = sample.name().replaceFirst("_total$", "").replace('_', '.');
        String[] tags = sample.labels().toArray(String[]::new);
        Meter meter = sample.isCounter()
                ? FunctionCounter.builder(name, value, AtomicReference::get)
                        .description(sample.help())
                        .tags(tags)
                        .register(registry)
                : Gauge.builder(name, value, AtomicReference::get)
                        .description(sample.help())
                        .tags(tags)
                        .register(registry);
        return new Registered(meter, value);
    }

    @Override
    public synchronized void close() {
        refresher.shutdown();
    }
}
