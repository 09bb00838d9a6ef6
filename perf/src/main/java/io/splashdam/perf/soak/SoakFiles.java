package io.splashdam.perf.soak;

import io.splashdam.shell.plot.Axis;
import io.splashdam.shell.plot.LineChart;
import io.splashdam.shell.plot.Picture;
import io.splashdam.shell.plot.Series;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.ToDoubleFunction;

/** Writes the samples of a run to {@code soak.csv} and {@code soak.svg} in a directory. */
public record SoakFiles(Path directory) {
    private static final Axis MINUTES = Axis.linear("minutes");
    private static final List<String> NOTES = List.of(
            "The broker's latency lasts from the time at which a record is due until a consumer has it, with a force to"
                    + " disk. The application's lasts until a consumer has the committed count, after two transactions.",
            "The live heap is measured with a full garbage collection, whose pause is part of the latencies.");

    /** Replaces both files. */
    public void write(List<Sample> samples) throws IOException {
        Files.createDirectories(directory);
        Files.writeString(directory.resolve("soak.csv"), csv(samples));
        Files.writeString(directory.resolve("soak.svg"), picture(samples).toSvg());
    }

    private static String csv(List<Sample> samples) {
        var csv = new StringBuilder("minute,records_per_s,load_average");
        for (String process : Sample.PROCESSES) {
            for (Quantity quantity : Quantity.values()) {
                csv.append(',').append(process).append('_').append(quantity);
            }
        }
        for (Sample sample : samples) {
            csv.append('\n').append(cell(sample.minute()));
            csv.append(',').append(cell(sample.recordsPerS())).append(',').append(cell(sample.loadAverage()));
            for (String process : Sample.PROCESSES) {
                for (Quantity quantity : Quantity.values()) {
                    csv.append(',').append(cell(sample.value(process, quantity)));
                }
            }
        }
        return csv.append('\n').toString();
    }

    private static String cell(double value) {
        return Double.isNaN(value) ? "" : String.format(Locale.ROOT, "%.2f", value);
    }

    private static Picture picture(List<Sample> samples) {
        List<LineChart> charts = new ArrayList<>();
        for (Quantity quantity : Quantity.values()) {
            boolean isLatency = quantity == Quantity.P50_MS || quantity == Quantity.P99_MS;
            charts.add(new LineChart(
                    quantity.title(),
                    MINUTES,
                    isLatency ? Axis.logarithmic(quantity.unit()) : Axis.linear(quantity.unit()),
                    Sample.PROCESSES.stream()
                            .map(process -> series(process, samples, sample -> sample.value(process, quantity)))
                            .toList(),
                    List.of(new LineChart.Mark(Growth.warmUpMinutes(samples), ""))));
        }
        charts.add(chart("Acknowledged records", "records/s", samples, Sample::recordsPerS));
        charts.add(chart("Load of the whole machine", "load average", samples, Sample::loadAverage));
        return Picture.of("Splashdam under mixed load; the vertical line is the end of the warm-up", 2, charts)
                .withNotes(NOTES);
    }

    private static LineChart chart(String title, String unit, List<Sample> samples, ToDoubleFunction<Sample> value) {
        return new LineChart(title, MINUTES, Axis.linear(unit), List.of(series(title, samples, value)));
    }

    private static Series series(String name, List<Sample> samples, ToDoubleFunction<Sample> value) {
        return Series.of(name, samples, Sample::minute, value);
    }
}
