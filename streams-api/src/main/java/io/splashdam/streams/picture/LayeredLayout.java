package io.splashdam.streams.picture;

import io.splashdam.streams.picture.Diagram.Box;
import io.splashdam.streams.picture.Diagram.Line;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Computes the positions of the boxes. Boxes are assigned to layers so that all lines lead downwards. Each layer is
 * sorted to reduce crossings. Horizontal positions are chosen to keep the lines straight.
 */
final class LayeredLayout {
    private static final int SWEEPS = 24;
    private static final double GAP_X = 28;
    private static final double GAP_Y = 46;

    /** The width that a line occupies in a layer that it passes. */
    private static final double LINE_WIDTH = 10;

    private final List<Point> points = new ArrayList<>();
    private final List<List<Point>> layers = new ArrayList<>();
    private final List<Path> paths = new ArrayList<>();

    /** A box with its position, or a point where a line passes a layer. */
    static final class Point {
        final @Nullable Box box;
        final double width;
        final double height;
        final List<Point> above = new ArrayList<>();
        final List<Point> below = new ArrayList<>();
        int layer;
        int order;

        /** Horizontal position of the centre. */
        double x;

        /** Vertical position of the centre. */
        double y;

        Point(@Nullable Box box, double width, double height) {
            this.box = box;
            this.width = width;
            this.height = height;
        }
    }

    /** A line between two boxes, with a point for each layer that it passes. */
    record Path(List<Point> points) {}

    private LayeredLayout() {}

    static LayeredLayout of(Diagram diagram) {
        LayeredLayout layeredLayout = new LayeredLayout();
        diagram.boxes().forEach(box -> layeredLayout.points.add(new Point(box, Svg.width(box), Svg.height(box))));
        layeredLayout.assignLayers(diagram.lines());
        layeredLayout.connect(diagram.lines());
        layeredLayout.orderLayers();
        layeredLayout.placeX();
        layeredLayout.placeY();
        return layeredLayout;
    }

    List<Path> paths() {
        return paths;
    }

    List<Point> boxes() {
        return points.stream().filter(point -> point.box != null).toList();
    }

    double width() {
        return points.stream()
                .mapToDouble(point -> point.x + point.width / 2)
                .max()
                .orElse(0);
    }

    double height() {
        return points.stream()
                .mapToDouble(point -> point.y + point.height / 2)
                .max()
                .orElse(0);
    }

    /**
     * Assigns the layers. A box is one layer below the lowest of its predecessors. Boxes without predecessors are then
     * moved down, close to their successors.
     */
    private void assignLayers(List<Line> lines) {
        boolean hasMoved = true;
        while (hasMoved) {
            hasMoved = false;
            for (Line line : lines) {
                Point to = points.get(line.to());
                int least = points.get(line.from()).layer + 1;
                if (to.layer < least) {
                    to.layer = least;
                    hasMoved = true;
                }
            }
        }
        for (Point point : points) {
            int number = points.indexOf(point);
            if (lines.stream().noneMatch(line -> line.to() == number)) {
                point.layer = lines.stream()
                                .filter(line -> line.from() == number)
                                .mapToInt(line -> points.get(line.to()).layer)
                                .min()
                                .orElse(1)
                        - 1;
            }
        }
        int deepest = points.stream().mapToInt(point -> point.layer).max().orElse(-1);
        for (int i = 0; i <= deepest; i++) {
            layers.add(new ArrayList<>());
        }
        points.forEach(this::append);
    }

    private void append(Point point) {
        List<Point> layer = layers.get(point.layer);
        point.order = layer.size();
        layer.add(point);
    }

    private void connect(List<Line> lines) {
        for (Line line : lines) {
            List<Point> path = new ArrayList<>();
            path.add(points.get(line.from()));
            Point to = points.get(line.to());
            for (int layer = points.get(line.from()).layer + 1; layer < to.layer; layer++) {
                Point bend = new Point(null, LINE_WIDTH, 0);
                bend.layer = layer;
                points.add(bend);
                append(bend);
                path.add(bend);
            }
            path.add(to);
            for (int i = 0; i + 1 < path.size(); i++) {
                path.get(i).below.add(path.get(i + 1));
                path.get(i + 1).above.add(path.get(i));
            }
            paths.add(new Path(path));
        }
    }

    /**
     * Sorts each layer by the average position of the neighbours in the layer above or below, alternately. Keeps the
     * order with the fewest crossings.
     */
    private void orderLayers() {
        List<List<Point>> best = copy();
        long fewest = crossings();
        for (int sweep = 0; sweep < SWEEPS && fewest > 0; sweep++) {
            boolean isDown = sweep % 2 == 0;
            for (int i = 0; i < layers.size(); i++) {
                List<Point> layer = layers.get(isDown ? i : layers.size() - 1 - i);
                layer.sort(Comparator.comparingDouble(point -> mean(isDown ? point.above : point.below, point)));
                number(layer);
            }
            long found = crossings();
            if (found < fewest) {
                fewest = found;
                best = copy();
            }
        }
        for (int i = 0; i < layers.size(); i++) {
            layers.set(i, best.get(i));
            number(best.get(i));
        }
    }

    private static double mean(List<Point> neighbours, Point point) {
        return neighbours.stream().mapToDouble(each -> each.order).average().orElse(point.order);
    }

    private static void number(List<Point> layer) {
        for (int i = 0; i < layer.size(); i++) {
            layer.get(i).order = i;
        }
    }

    private List<List<Point>> copy() {
        List<List<Point>> copy = new ArrayList<>();
        layers.forEach(layer -> copy.add(new ArrayList<>(layer)));
        return copy;
    }

    private long crossings() {
        long crossings = 0;
        for (List<Point> layer : layers) {
            for (Point left : layer) {
                for (Point right : layer.subList(left.order + 1, layer.size())) {
                    for (Point underLeft : left.below) {
                        crossings += right.below.stream()
                                .filter(underRight -> underRight.order < underLeft.order)
                                .count();
                    }
                }
            }
        }
        return crossings;
    }

    private void placeX() {
        for (List<Point> layer : layers) {
            place(layer, new double[layer.size()]);
        }
        for (int sweep = 0; sweep < SWEEPS; sweep++) {
            boolean isDown = sweep % 2 == 0;
            for (int i = 0; i < layers.size(); i++) {
                List<Point> layer = layers.get(isDown ? i : layers.size() - 1 - i);
                place(
                        layer,
                        layer.stream()
                                .mapToDouble(point -> middle(isDown ? point.above : point.below, point))
                                .toArray());
            }
        }
        double leftmost = points.stream()
                .mapToDouble(point -> point.x - point.width / 2)
                .min()
                .orElse(0);
        points.forEach(point -> point.x -= leftmost);
    }

    private static double middle(List<Point> neighbours, Point point) {
        return neighbours.stream().mapToDouble(each -> each.x).average().orElse(point.x);
    }

    /**
     * Places the boxes of a layer as close to their preferred positions as the order and the gaps allow. Boxes that
     * would overlap move together (isotonic regression).
     */
    private static void place(List<Point> layer, double... wanted) {
        int count = layer.size();
        // The distance of each box from the first one if the layer is packed tightly.
        double[] offsets = new double[count];
        for (int i = 1; i < count; i++) {
            offsets[i] = offsets[i - 1] + (layer.get(i - 1).width + layer.get(i).width) / 2 + GAP_X;
        }
        double[] sums = new double[count];
        int[] sizes = new int[count];
        int blocks = 0;
        for (int i = 0; i < count; i++) {
            sums[blocks] = wanted[i] - offsets[i];
            sizes[blocks] = 1;
            while (blocks > 0 && sums[blocks - 1] / sizes[blocks - 1] > sums[blocks] / sizes[blocks]) {
                sums[blocks - 1] += sums[blocks];
                sizes[blocks - 1] += sizes[blocks];
                blocks--;
            }
            blocks++;
        }
        int at = 0;
        for (int block = 0; block < blocks; block++) {
            double begin = sums[block] / sizes[block];
            for (int i = 0; i < sizes[block]; i++) {
                layer.get(at).x = begin + offsets[at];
                at++;
            }
        }
    }

    private void placeY() {
        double y = 0;
        for (List<Point> layer : layers) {
            double tallest =
                    layer.stream().mapToDouble(point -> point.height).max().orElse(0);
            double middle = y + tallest / 2;
            layer.forEach(point -> point.y = middle);
            y += tallest + GAP_Y;
        }
    }
}
