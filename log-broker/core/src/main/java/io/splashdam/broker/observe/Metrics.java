package io.splashdam.broker.observe;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;

/** Holds all metrics of a broker. Thread-safe. */
public final class Metrics {
    private final int maxDetails;
    private final List<MetricSource> sources = new CopyOnWriteArrayList<>();

    /**
     * Creates a registry.
     *
     * @param maxDetails the maximum number of lines for individual topics, partitions and groups on a page ({@code
     *     metrics.max.series})
     */
    public Metrics(int maxDetails) {
        this.maxDetails = maxDetails;
    }

    /** Adds a source, which appears on the page from now on. */
    public void add(MetricSource source) {
        sources.add(source);
    }

    /**
     * Returns the source of this class, or adds {@code factory} if there is none. Used if several listeners update the
     * same counters.
     */
    public synchronized <T extends MetricSource> T shared(Class<T> type, Supplier<T> factory) {
        for (MetricSource source : sources) {
            if (type.isInstance(source)) {
                return type.cast(source);
            }
        }
        T first = factory.get();
        sources.add(first);
        return first;
    }

    /** Removes a source. */
    public void remove(MetricSource source) {
        sources.remove(source);
    }

    /** Returns the current values of all sources in the Prometheus text format 0.0.4. */
    public String page() {
        return page(List.of());
    }

    /** Returns a page like {@link #page()}, followed by the values of further sources. */
    public String page(List<MetricSource> others) {
        return fill(new MetricPage(maxDetails), others).text();
    }

    /** Returns the values of {@link #page(List)}. */
    public List<MetricSample> samples(List<MetricSource> others) {
        List<MetricSample> samples = new ArrayList<>();
        fill(new MetricPage(maxDetails, samples), others);
        return samples;
    }

    private MetricPage fill(MetricPage page, List<MetricSource> others) {
        for (MetricSource source : sources) {
            source.writeTo(page);
        }
        others.forEach(source -> source.writeTo(page));
        return page;
    }
}
