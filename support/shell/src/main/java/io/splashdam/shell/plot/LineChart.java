package io.splashdam.shell.plot;

import io.splashdam.shell.plot.Canvas.Anchor;
import io.splashdam.shell.plot.Series.Point;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToDoubleFunction;
import java.util.stream.DoubleStream;

/**
 * Lines over two axes. The colour of a series depends only on its index.
 *
 * @param marks vertical lines with a short text, for example where a limit is reached
 */
public record LineChart(String title, Axis x, Axis y, List<Series> series, List<Mark> marks) implements Chart {
    private static final double PLOT_HEIGHT = 170;
    private static final double LEFT = 50;
    private static final double RIGHT = 22;
    private static final int MAX_DOTS = 30;

    /** A text at a value of the horizontal axis. */
    public record Mark(double x, String text) {}

    public LineChart {
        series = List.copyOf(series);
        marks = List.copyOf(marks);
    }

    /** Creates a chart without marks. */
    public LineChart(String title, Axis x, Axis y, List<Series> series) {
        this(title, x, y, series, List.of());
    }

    @Override
    public Drawing draw(double width) {
        Canvas canvas = new Canvas();
        double top = canvas.paragraph(0, 0, width, TextStyle.TITLE, title);
        top = Legend.draw(
                canvas,
                top,
                width,
                series.stream().map(Series::name).toList(),
                (index, left, middle, length) ->
                        canvas.curve(List.of(new Point(left, middle), new Point(left + length, middle)), index));
        top = canvas.paragraph(0, top + 2, width, TextStyle.SMALL, y.label()) + 10;
        top += marks.stream().filter(mark -> !mark.text().isEmpty()).count() * TextStyle.SMALL.lineHeight();
        Area area =
                new Area(horizontalTicks(), Ticks.enclosing(y, values(Point::y).summaryStatistics()), top, width);
        drawAxes(canvas, area);
        for (int index = 0; index < marks.size(); index++) {
            drawMark(canvas, area, index);
        }
        for (int index = 0; index < series.size(); index++) {
            drawSeries(canvas, area, index);
        }
        return new Drawing(canvas.elements(), area.bottom() + 40);
    }

    private Ticks horizontalTicks() {
        var range = values(Point::x).summaryStatistics();
        marks.stream().mapToDouble(Mark::x).filter(this::hasColumn).forEach(range);
        return Ticks.enclosing(x, range);
    }

    private DoubleStream values(ToDoubleFunction<Point> coordinate) {
        return series.stream()
                .flatMap(line -> line.points().stream())
                .filter(this::isVisible)
                .mapToDouble(coordinate);
    }

    private boolean isVisible(Point point) {
        return hasColumn(point.x()) && Double.isFinite(y.transform(point.y()));
    }

    private boolean hasColumn(double value) {
        return Double.isFinite(x.transform(value));
    }

    private void drawAxes(Canvas canvas, Area area) {
        for (double value : area.rows().values()) {
            canvas.line(LEFT, area.row(value), area.right(), area.row(value), Canvas.GRID);
            canvas.text(
                    LEFT - 6,
                    area.row(value),
                    TextStyle.SMALL,
                    Anchor.END,
                    area.rows().label(value));
        }
        for (double value : area.columns().values()) {
            double column = area.column(value);
            canvas.line(column, area.top(), column, area.bottom(), Canvas.GRID);
            canvas.text(
                    column,
                    area.bottom() + 12,
                    TextStyle.SMALL,
                    Anchor.MIDDLE,
                    area.columns().label(value));
        }
        canvas.line(LEFT, area.bottom(), area.right(), area.bottom(), Canvas.INK);
        canvas.text((LEFT + area.right()) / 2, area.bottom() + 28, TextStyle.SMALL, Anchor.MIDDLE, x.label());
    }

    private void drawMark(Canvas canvas, Area area, int index) {
        Mark mark = marks.get(index);
        if (hasColumn(mark.x())) {
            double column = area.column(mark.x());
            boolean isLeft = area.columns().fraction(mark.x()) < 0.5;
            // Each text has its own line above the plot, where it cannot cover a series.
            long lines = marks.subList(0, index + 1).stream()
                    .filter(each -> !each.text().isEmpty())
                    .count();
            double top = area.top() - lines * TextStyle.SMALL.lineHeight();
            canvas.line(column, top, column, area.bottom(), Canvas.INK);
            canvas.text(
                    column + (isLeft ? 4 : -4),
                    top + TextStyle.SMALL.lineHeight() / 2,
                    TextStyle.SMALL,
                    isLeft ? Anchor.START : Anchor.END,
                    mark.text());
        }
    }

    private void drawSeries(Canvas canvas, Area area, int index) {
        Series line = series.get(index);
        List<Point> pixels = new ArrayList<>();
        for (Point point : line.points()) {
            if (isVisible(point)) {
                Point pixel = new Point(area.column(point.x()), area.row(point.y()));
                pixels.add(pixel);
                if (line.points().size() <= MAX_DOTS) {
                    String values = area.columns().label(point.x()) + ": " + Numbers.brief(point.y());
                    canvas.dot(pixel.x(), pixel.y(), index, line.name() + " at " + values);
                }
            } else if (!pixels.isEmpty()) {
                canvas.curve(pixels, index);
                pixels.clear();
            }
        }
        if (!pixels.isEmpty()) {
            canvas.curve(pixels, index);
        }
    }

    /** The rectangle between the axes, which converts values to pixels. */
    private record Area(Ticks columns, Ticks rows, double top, double chartWidth) {
        double right() {
            return chartWidth - RIGHT;
        }

        double bottom() {
            return top + PLOT_HEIGHT;
        }

        double column(double value) {
            return LEFT + columns.fraction(value) * (right() - LEFT);
        }

        double row(double value) {
            return bottom() - rows.fraction(value) * PLOT_HEIGHT;
        }
    }
}
