package io.splashdam.pipeline.internal.command;

import io.splashdam.pipeline.ConnectorState;
import io.splashdam.pipeline.ConnectorStatus;
import io.splashdam.pipeline.PipelineSummary;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Formats the progress of a pipeline as text. The first line is due after ten seconds. Later lines become less
 * frequent, and are omitted if there is no progress. Owned by one thread.
 *
 * <pre>
 *   20 s: flights 410,000 read (41,000/s), 7 of them rejected; table 395,112 written (39,511/s); app.clean 402,003 read
 * </pre>
 */
final class RunProgress {
    private static final long FIRST_AFTER_NS = 10_000_000_000L;
    private static final int PART_OF_RUN = 20;

    private final long beginNs;
    private long checkedNs;
    private long reportedNs;
    private Map<String, Long> reported = Map.of();
    private boolean showsWaits;

    RunProgress(long beginNs) {
        this.beginNs = beginNs;
        this.checkedNs = beginNs;
        this.reportedNs = beginNs;
    }

    /** Also returns lines without progress. That is normal only for a service. */
    void showWaits() {
        showsWaits = true;
    }

    /** Returns the next line, or null if none is due. */
    @Nullable
    String line(Supplier<PipelineSummary> totals, long nowNs) {
        if (nowNs - checkedNs < Math.max(FIRST_AFTER_NS, (nowNs - beginNs) / PART_OF_RUN)) {
            return null;
        }
        checkedNs = nowNs;
        PipelineSummary done = totals.get();
        Map<String, Long> now = counts(done);
        if (now.equals(reported) && !showsWaits) {
            return null;
        }
        List<String> parts = new ArrayList<>();
        done.connectors()
                .forEach(each -> parts.add(
                        each.state() == ConnectorState.STANDBY
                                ? each.name() + " runs in another process"
                                : text(each, reported, nowNs - reportedNs)));
        done.applications()
                .forEach(each -> parts.add(String.format(Locale.ROOT, "app.%s %,d read", each.name(), each.read())));
        reported = now;
        reportedNs = nowNs;
        return seconds(nowNs - beginNs) + " s: " + String.join("; ", parts);
    }

    private static Map<String, Long> counts(PipelineSummary done) {
        Map<String, Long> counts = new HashMap<>();
        done.applications().forEach(each -> counts.put("app." + each.name(), each.read()));
        done.connectors().forEach(each -> counts.put(each.name(), each.records() + each.rejected()));
        return counts;
    }

    private static long seconds(long ns) {
        return Math.round(ns / 1e9);
    }

    private static String text(ConnectorStatus each, Map<String, Long> before, long passedNs) {
        long all = each.records() + each.rejected();
        long perSecond = Math.round((all - before.getOrDefault(each.name(), 0L)) / Math.max(passedNs / 1e9, 1e-3));
        return String.format(
                Locale.ROOT,
                "%s %,d %s (%,d/s)%s",
                each.name(),
                all,
                each.isSource() ? "read" : "written",
                perSecond,
                each.rejected() == 0 ? "" : String.format(Locale.ROOT, ", %,d of them rejected", each.rejected()));
    }
}
