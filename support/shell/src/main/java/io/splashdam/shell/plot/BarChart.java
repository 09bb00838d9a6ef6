package io.splashdam.shell.plot;

import io.splashdam.shell.plot.Canvas.Anchor;
import java.util.List;

/**
 * Horizontal bars that start at zero, in rows with one bar for each series. Each bar is labelled with its value and its
 * range. The colour of a series depends only on its index.
 *
 * @param title the quantity with its unit, such as {@code Throughput (records/s), more is better}
 * @param series the names of the series, in the order of the bars of a row
 */
public record BarChart(String title, List<String> series, List<Row> rows, Scaling scaling) implements Chart {
    private static final double BAR_HEIGHT = 14;
    private static final double ROW_GAP = 7;

    /** Which bars can be compared by their lengths. */
    public enum Scaling {
        /** All bars have the same scale. */
        SHARED,
        /** Each row has its own scale, which suits rows of different magnitudes or units. */
        BY_ROW
    }

    /** The bars of one workload or case. */
    public record Row(String label, List<Bar> bars) {
        public Row {
            bars = List.copyOf(bars);
        }

        private double max() {
            return bars.stream().mapToDouble(Bar::end).max().orElse(0);
        }
    }

    /** A value that is not negative, such as a median, and the range of the measurements. */
    public record Bar(double value, double min, double max) {
        /** A bar that is labelled "not measured". So is every bar with a number that is not finite. */
        public static final Bar MISSING = of(Double.NaN);

        /** Returns a bar without a range. */
        public static Bar of(double value) {
            return new Bar(value, value, value);
        }

        private boolean isMeasured() {
            return Double.isFinite(value + min + max);
        }

        private double end() {
            return isMeasured() ? Math.max(value, max) : 0;
        }

        private String label() {
            if (!isMeasured()) {
                return "not measured";
            }
            String range = min < max ? " (" + Numbers.brief(min) + " – " + Numbers.brief(max) + ")" : "";
            return Numbers.brief(value) + range;
        }
    }

    public BarChart {
        series = List.copyOf(series);
        rows = List.copyOf(rows);
        for (Row row : rows) {
            if (row.bars().size() != series.size()) {
                throw new IllegalArgumentException("Expected " + series.size() + " bars in the row " + row.label()
                        + ", but got " + row.bars().size());
            }
        }
    }

    @Override
    public Drawing draw(double width) {
        Canvas canvas = new Canvas();
        double top = canvas.paragraph(0, 0, width, TextStyle.TITLE, title);
        top = Legend.draw(
                canvas,
                top,
                width,
                series,
                (index, left, middle, length) -> canvas.rectangle(left, middle - 5, length, 10, Canvas.colour(index)));
        double longestBar = width - 12 - widestLabel();
        double sharedMax = rows.stream().mapToDouble(Row::max).max().orElse(0);
        for (Row row : rows) {
            top = canvas.paragraph(0, top + ROW_GAP, width, TextStyle.NORMAL, row.label());
            double max = scaling == Scaling.SHARED ? sharedMax : row.max();
            for (int index = 0; index < series.size(); index++) {
                drawBar(canvas, row.bars().get(index), index, top, max > 0 ? longestBar / max : 0);
                top += BAR_HEIGHT + 2;
            }
        }
        if (scaling == Scaling.BY_ROW && rows.size() > 1) {
            top = canvas.paragraph(0, top + ROW_GAP, width, TextStyle.SMALL, "Each row has its own scale.");
        }
        return new Drawing(canvas.elements(), top + ROW_GAP);
    }

    private double widestLabel() {
        return rows.stream()
                .flatMap(row -> row.bars().stream())
                .mapToDouble(bar -> TextStyle.SMALL.width(bar.label()))
                .max()
                .orElse(0);
    }

    private static void drawBar(Canvas canvas, Bar bar, int index, double top, double pixelsPerUnit) {
        double middle = top + BAR_HEIGHT / 2;
        if (bar.isMeasured()) {
            canvas.rectangle(0, top, Math.max(1, bar.value() * pixelsPerUnit), BAR_HEIGHT, Canvas.colour(index));
            if (bar.min() < bar.max()) {
                double from = bar.min() * pixelsPerUnit;
                double to = bar.max() * pixelsPerUnit;
                canvas.line(from, middle, to, middle, "#000000");
                canvas.line(from, middle - 4, from, middle + 4, "#000000");
                canvas.line(to, middle - 4, to, middle + 4, "#000000");
            }
        }
        canvas.text(bar.end() * pixelsPerUnit + 6, middle, TextStyle.SMALL, Anchor.START, bar.label());
    }
}
