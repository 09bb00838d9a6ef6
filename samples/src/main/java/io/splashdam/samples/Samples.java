package io.splashdam.samples;

import io.splashdam.samples.accesslog.AccessLog;
import io.splashdam.samples.enrichment.Enrichment;
import io.splashdam.samples.newsfeed.NewsFeed;
import io.splashdam.samples.pageviews.PageViews;
import io.splashdam.samples.payments.Payments;
import io.splashdam.samples.prices.Prices;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/** Lists the samples that create their own input. */
public final class Samples {
    /** The samples by name, in alphabetical order. */
    public static final Map<String, Sample> ALL = Collections.unmodifiableMap(new TreeMap<>(Map.of(
            "pageviews", new PageViews(),
            "enrichment", new Enrichment(),
            "payments", new Payments(),
            "accesslog", new AccessLog(),
            "prices", new Prices(),
            "newsfeed", new NewsFeed())));

    private Samples() {}
}
