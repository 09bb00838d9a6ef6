package io.splashdam.perf.compare.report;

import io.splashdam.perf.compare.Figure;
import io.splashdam.perf.compare.Metric;
import io.splashdam.perf.compare.Report;
import io.splashdam.perf.compare.Result;
import io.splashdam.shell.plot.HtmlPage;
import java.util.List;
import java.util.Locale;

/** Renders a report as one HTML page without scripts or outside references. */
public final class HtmlReport {
    /** The figures at the top of the page. They are the same whichever side wins. */
    private static final List<Headline> HEADLINES = List.of(
            new Headline("pipeline-sums-heap", Metric.TIME),
            new Headline("pipeline-sums-rocksdb", Metric.TIME),
            new Headline("pipeline-revenue-heap", Metric.TIME),
            new Headline("pipeline-revenue-rocksdb", Metric.TIME),
            new Headline("pipeline-delays-heap", Metric.TIME),
            new Headline("pipeline-delays-rocksdb", Metric.TIME),
            new Headline("produce-100b", Metric.RATE),
            new Headline("produce-100b", Metric.BROKER_CPU),
            new Headline("produce-durable", Metric.RATE),
            new Headline("consume-1kb", Metric.RATE),
            new Headline("latency-single", Metric.P99),
            new Headline("wordcount", Metric.RATE),
            new Headline("failover-leader", Metric.GAP),
            new Headline("memory", Metric.BROKER_MEMORY),
            new Headline("startup", Metric.START));

    private record Headline(String workload, Metric metric) {}

    private final Report report;
    private final Wording wording;
    private final HtmlPage page;

    private HtmlReport(Report report) {
        this.report = report;
        this.wording = new Wording(report);
        this.page = new HtmlPage(wording.heading());
    }

    /** Returns the page. Write it as UTF-8. */
    public static String render(Report report) {
        return new HtmlReport(report).page();
    }

    private String page() {
        var notes = new Notes(report);
        page.add("<p class=\"dim\">%s</p>", wording.conditions());
        page.add("<p class=\"summary\">%s</p>", wording.summary());
        addHeadlines();
        page.addList("warnings", notes.warnings());
        addPlots();
        addTable();
        page.add("<h2>Method</h2>");
        page.addList("method", notes.method());
        addCommands();
        return page.toString();
    }

    private void addHeadlines() {
        page.add("<div class=\"cards\">");
        for (Headline headline : HEADLINES) {
            // Warm results precede the cold ones of the same workload.
            report.results().stream()
                    .filter(result -> result.workload().startsWith(headline.workload()))
                    .findFirst()
                    .ifPresent(result -> result.figure(headline.metric())
                            .filter(figure -> figure.ratio() != null)
                            .ifPresent(figure -> addCard(result, figure)));
        }
        page.add("</div>");
    }

    private void addCard(Result result, Figure figure) {
        page.add("<div class=\"card %s\"><h3>%s</h3>", style(figure), Wording.title(result));
        page.add("<p class=\"dim\">%s</p>", Wording.figure(result, figure));
        page.add("<p class=\"dim\">%s is better</p>", figure.metric().isHigherBetter() ? "more" : "less");
        page.add(
                "<p><strong>%s</strong> <span class=\"dim\">%s</span></p>",
                Wording.ratio(figure), Wording.range(figure));
        addCardValue("ours", wording.ourName(), result.splashdam(), figure.splashdam());
        addCardValue("other", wording.otherName(), result.other(), figure.other());
        page.add("</div>");
    }

    private void addCardValue(String style, String name, Result.Setup setup, List<Double> values) {
        String durability = setup.durability().isEmpty() ? "" : ", " + setup.durability();
        page.add(
                "<p class=\"value %s\"><span>%s%s</span><b>%s</b></p>",
                style, name, durability, Wording.median(values));
    }

    private void addPlots() {
        String durability = report.run().hasBrokers()
                ? " A record is acknowledged after it was forced to disk (fsync), or before that (os)."
                : "";
        page.add(
                "<p class=\"dim\">Ratios are %s divided by %s. Bars show medians, and lines the range of all turns.%s</p>",
                wording.ourName(), wording.otherName(), durability);
        new Plots(report).pictures().forEach(page::addFigure);
    }

    private void addTable() {
        page.add("<h2>All figures</h2>\n<div class=\"scroll\"><table>");
        page.add("<thead><tr><th>Figure</th><th class=\"number\">%s</th>", wording.ourName());
        page.add("<th class=\"number\">%s</th>", wording.otherName());
        page.add("<th class=\"number\">Ratio</th><th>Range</th><th>Better in every pair</th></tr></thead>");
        for (Result result : report.results()) {
            page.add("<tbody><tr><th colspan=\"6\">%s <code>%s</code>", Wording.title(result), result.workload());
            wording.setup(result).forEach(line -> page.add("<small>%s</small>", line));
            page.add("</th></tr>");
            Wording.problem(result)
                    .ifPresent(problem -> page.add("<tr><td colspan=\"6\" class=\"problem\">%s</td></tr>", problem));
            result.figures().forEach(figure -> addRow(result, figure));
            page.add("</tbody>");
        }
        page.add("</table></div>");
    }

    private void addRow(Result result, Figure figure) {
        page.add("<tr class=\"%s\"><td>%s</td>", style(figure), Wording.figure(result, figure));
        page.add("<td class=\"number\">%s</td>", Wording.median(figure.splashdam()));
        page.add("<td class=\"number\">%s</td>", Wording.median(figure.other()));
        page.add("<td class=\"number\"><strong>%s</strong></td>", Wording.ratio(figure));
        page.add("<td class=\"dim\">%s</td>", Wording.range(figure));
        page.add("<td><span class=\"verdict\">%s</span></td></tr>", wording.verdict(figure));
    }

    private void addCommands() {
        page.add("<h2>Machine and commands</h2>\n<p>%s.</p>", wording.machine());
        page.add(
                "<p>This command started at %s and ran for %s s:</p>",
                report.run().startedAt(), "" + report.seconds());
        page.add("<pre>%s</pre>", report.run().command());
        for (Report.Program program : List.of(report.splashdam(), report.other())) {
            if (!program.command().isEmpty()) {
                page.add("<p>%s, with the settings that differ from its defaults:</p>", program.name());
                var text = new StringBuilder(program.command());
                program.settings().forEach((key, value) -> text.append("\n" + key + "=" + value));
                page.add("<pre>%s</pre>", text.toString());
            }
        }
    }

    private static String style(Figure figure) {
        return figure.verdict().name().toLowerCase(Locale.ROOT);
    }
}
