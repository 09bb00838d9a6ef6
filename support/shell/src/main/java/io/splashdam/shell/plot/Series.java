package io.splashdam.shell.plot;

import java.util.List;
import java.util.function.ToDoubleFunction;

/**
 * One line of a {@link LineChart}. Its points are connected in their order. The line is interrupted at a point that the
 * axes cannot show, such as NaN, or zero on a logarithmic axis.
 */
public record Series(String name, List<Point> points) {
    /** A point in the units of the axes. */
    public record Point(double x, double y) {}

    public Series {
        points = List.copyOf(points);
    }

    /** Returns a series with one point for each item. */
    public static <T> Series of(String name, List<T> items, ToDoubleFunction<T> x, ToDoubleFunction<T> y) {
        return new Series(
                name,
                items.stream()
                        .map(item -> new Point(x.applyAsDouble(item), y.applyAsDouble(item)))
                        .toList());
    }
}
