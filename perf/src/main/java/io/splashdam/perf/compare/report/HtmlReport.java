package io.splashdam.perf.compare.report;

import io.splashdam.perf.compare.Figure;
import io.splashdam.perf.compare.Metric;
import io.splashdam.perf.compare.Report;
import io.splashdam.perf.compare.Result;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Objects;

/** Renders a report as one HTML page without scripts or outside references. */
public final class HtmlReport {
    /** The figures at the top of the page. They are the same whichever side wins. */
    private static final List<Headline> HEADLINES = List.of(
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
    private final StringBuilder page = new StringBuilder();

    private HtmlReport(Report report) {
        this.report = report;
        this.wording = new Wording(report);
    }

    /** Returns the page. Write it as UTF-8. */
    public static String render(Report report) {
        return new HtmlReport(report).page();
    }

    private String page() {
        var notes = new Notes(report);
        add("<!DOCTYPE html>\n<html lang=\"en\">\n<head>\n<meta charset=\"utf-8\">");
        add("<meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">");
        add("<title>%s</title>", wording.heading());
        page.append("<style>\n").append(styleSheet()).append("</style>\n</head>\n<body>\n<main>\n");
        add("<h1>%s</h1>\n<p class=\"dim\">%s</p>", wording.heading(), wording.conditions());
        add("<p class=\"summary\">%s</p>", wording.summary());
        addHeadlines();
        addList("warnings", notes.warnings());
        addPlots();
        addTable();
        add("<h2>Method</h2>");
        addList("method", notes.method());
        addCommands();
        add("</main>\n</body>\n</html>");
        return page.toString();
    }

    private void addHeadlines() {
        add("<div class=\"cards\">");
        for (Headline headline : HEADLINES) {
            // Warm results precede the cold ones of the same workload.
            report.results().stream()
                    .filter(result -> result.workload().startsWith(headline.workload()))
                    .findFirst()
                    .ifPresent(result -> result.figure(headline.metric())
                            .filter(figure -> figure.ratio() != null)
                            .ifPresent(figure -> addCard(result, figure)));
        }
        add("</div>");
    }

    private void addCard(Result result, Figure figure) {
        add("<div class=\"card %s\"><h3>%s</h3>", style(figure), Wording.title(result));
        add("<p class=\"dim\">%s</p>", Wording.figure(result, figure));
        add("<p class=\"dim\">%s is better</p>", figure.metric().isHigherBetter() ? "more" : "less");
        add("<p><strong>%s</strong> <span class=\"dim\">%s</span></p>", Wording.ratio(figure), Wording.range(figure));
        addCardValue("ours", wording.ourName(), result.splashdam(), figure.splashdam());
        addCardValue("other", wording.otherName(), result.other(), figure.other());
        add("</div>");
    }

    private void addCardValue(String style, String name, Result.Setup setup, List<Double> values) {
        String durability = setup.durability().isEmpty() ? "" : ", " + setup.durability();
        add("<p class=\"value %s\"><span>%s%s</span><b>%s</b></p>", style, name, durability, Wording.median(values));
    }

    private void addPlots() {
        add(
                "<p class=\"dim\">Ratios are %s divided by %s. Bars show medians, and lines the range of all turns."
                        + " A record is acknowledged after it was forced to disk (fsync), or before that (os).</p>",
                wording.ourName(), wording.otherName());
        new Plots(report)
                .pictures()
                .forEach(picture ->
                        page.append("<figure>").append(picture.toSvg()).append("</figure>\n"));
    }

    private void addTable() {
        add("<h2>All figures</h2>\n<div class=\"scroll\"><table>");
        add("<thead><tr><th>Figure</th><th class=\"number\">%s</th>", wording.ourName());
        add("<th class=\"number\">%s</th>", wording.otherName());
        add("<th class=\"number\">Ratio</th><th>Range</th><th>Better in every pair</th></tr></thead>");
        for (Result result : report.results()) {
            add("<tbody><tr><th colspan=\"6\">%s <code>%s</code>", Wording.title(result), result.workload());
            wording.setup(result).forEach(line -> add("<small>%s</small>", line));
            add("</th></tr>");
            Wording.problem(result)
                    .ifPresent(problem -> add("<tr><td colspan=\"6\" class=\"problem\">%s</td></tr>", problem));
            result.figures().forEach(figure -> addRow(result, figure));
            add("</tbody>");
        }
        add("</table></div>");
    }

    private void addRow(Result result, Figure figure) {
        add("<tr class=\"%s\"><td>%s</td>", style(figure), Wording.figure(result, figure));
        add("<td class=\"number\">%s</td>", Wording.median(figure.splashdam()));
        add("<td class=\"number\">%s</td>", Wording.median(figure.other()));
        add("<td class=\"number\"><strong>%s</strong></td>", Wording.ratio(figure));
        add("<td class=\"dim\">%s</td>", Wording.range(figure));
        add("<td><span class=\"verdict\">%s</span></td></tr>", wording.verdict(figure));
    }

    private void addCommands() {
        add("<h2>Machine and commands</h2>\n<p>%s.</p>", wording.machine());
        add("<p>This command started at %s and ran for %s s:</p>", report.run().startedAt(), "" + report.seconds());
        add("<pre>%s</pre>", report.run().command());
        for (Report.Program program : List.of(report.splashdam(), report.other())) {
            if (!program.command().isEmpty()) {
                add("<p>%s, with the settings that differ from its defaults:</p>", program.name());
                var text = new StringBuilder(program.command());
                program.settings().forEach((key, value) -> text.append("\n" + key + "=" + value));
                add("<pre>%s</pre>", text.toString());
            }
        }
    }

    private void addList(String style, List<String> items) {
        if (!items.isEmpty()) {
            add("<ul class=\"%s\">", style);
            items.forEach(item -> add("<li>%s</li>", item));
            add("</ul>");
        }
    }

    private static String style(Figure figure) {
        return figure.verdict().name().toLowerCase(Locale.ROOT);
    }

    /** Adds a line of markup, in which each {@code %s} is replaced by the next text with HTML's characters escaped. */
    private void add(String markup, String... texts) {
        String[] parts = markup.split("%s", -1);
        page.append(parts[0]);
        for (int i = 1; i < parts.length; i++) {
            page.append(escape(texts[i - 1])).append(parts[i]);
        }
        page.append('\n');
    }

    private static String escape(String text) {
        return text.replace("&", "&amp;")
                .replace("<", "&lt;")
                .replace(">", "&gt;")
                .replace("\"", "&quot;");
    }

    private static String styleSheet() {
        try (InputStream in = Objects.requireNonNull(HtmlReport.class.getResourceAsStream("report.css"))) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
