package io.splashdam.perf.scale;

import io.splashdam.perf.measure.ShownSettings;
import io.splashdam.shell.Json;
import io.splashdam.shell.plot.LineChart;
import io.splashdam.shell.plot.Numbers;
import io.splashdam.shell.plot.Picture;
import io.splashdam.shell.plot.Series;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Holds the measured points of a curve, and writes them as {@code scale-NAME.json} and {@code scale-NAME.svg}. */
public record CurveResult(ScalePlan plan, List<Point> points) {
    private record Document(String name, String conditions, String environment, List<Point> points) {}

    /** Returns the result as one line of JSON. */
    public String toJson() {
        return Json.line(new Document(plan.curve().toString(), plan.curve().conditions(), environment(), points));
    }

    /** Writes both files to an existing directory. */
    public void write(Path directory) {
        try {
            Files.writeString(directory.resolve("scale-" + plan.curve() + ".json"), toJson() + "\n");
            Files.writeString(
                    directory.resolve("scale-" + plan.curve() + ".svg"),
                    picture().toSvg());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Picture picture() {
        Curve curve = plan.curve();
        List<LineChart.Mark> limits = points.stream()
                .filter(point -> !point.limit().isEmpty())
                .map(point -> new LineChart.Mark(point.size(), point.limit()))
                .limit(1)
                .toList();
        List<LineChart> charts = curve.panels().stream()
                .map(panel -> new LineChart(panel.title(), curve.axis(), panel.axis(), series(panel), limits))
                .toList();
        return Picture.of("How cost grows: " + curve.axis().label(), 2, charts)
                .withNotes(List.of(curve.conditions(), environment()));
    }

    private List<Series> series(Panel panel) {
        return panel.figures().stream()
                .map(figure -> Series.of(figure.legend(), points, Point::size, point -> point.value(figure)))
                .toList();
    }

    private String environment() {
        return String.format(
                Locale.ROOT,
                "Splashdam and the load share %d cores, with Java %s. Each figure is one warm phase of %s s."
                        + " Broker: %s.%s",
                Runtime.getRuntime().availableProcessors(),
                System.getProperty("java.version"),
                Numbers.brief(plan.seconds()),
                describe("durability", "fsync", plan.broker()),
                plan.curve() == Curve.STATE || plan.curve() == Curve.DEPTH
                        ? " Topology: " + describe("processing.guarantee", "exactly_once", plan.application()) + "."
                        : "");
    }

    private static String describe(String mainKey, String byDefault, Map<String, String> given) {
        Map<String, String> settings = new TreeMap<>(ShownSettings.of(given));
        settings.putIfAbsent(mainKey, byDefault);
        return settings.entrySet().stream().map(Object::toString).collect(Collectors.joining(", "))
                + ", otherwise the defaults";
    }
}
