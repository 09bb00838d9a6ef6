package io.splashdam.broker.graph;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/**
 * Computes the positions of the boxes. Boxes are assigned to layers so that all lines lead downwards. Each layer is
 * sorted to reduce crossings. Horizontal positions are chosen to keep the lines straight.
 */
public final class LayeredLayout {
    private static final int SWEEPS = 24;
    private static final double GAP_X = 28;
    private static final double GAP_Y = 46;

    /** The width that a line occupies in a layer that it passes. */
    private static final double LINE_WIDTH = 10;

    private final List<Point> points = new ArrayList<>();
    private final List<List<Point>> layers = new ArrayList<>();
    private final List<Path> paths = new ArrayList<>();
    private final int boxCount;

    /** Holds the size of a box. */
    public record Size(double width, double height) {}

    /** Connects two boxes, which are given by their indexes. */
    public record Line(int from, int to) {}

    /** A box with its position, or a point where a line passes a layer. */
    public static final class Point {
        private final double width;
        private final double height;
        private final List<Point> above = new ArrayList<>();
        private final List<Point> below = new ArrayList<>();
        private int layer;
        private int order;
        private double x;
        private double y;

        private Point(double width, double height) {
            this.width = width;
            this.height = height;
        }

        /** Returns the horizontal position of the centre. */
        public double x() {
            return x;
        }

        /** Returns the vertical position of the centre. */
        public double y() {
            return y;
        }

        public double width() {
            return width;
        }

        public double height() {
            return height;
        }
    }

    /** A line between two boxes, with a point for each layer that it passes. */
    public record Path(List<Point> points) {}

    private LayeredLayout(int boxCount) {
        this.boxCount = boxCount;
    }

    /** Computes a layout. The lines must not form a cycle. */
    public static LayeredLayout of(List<Size> boxes, List<Line> lines) {
        LayeredLayout layeredLayout = new LayeredLayout(boxes.size());
        boxes.forEach(box -> layeredLayout.points.add(new Point(box.width(), box.height())));
        layeredLayout.assignLayers(lines);
        layeredLayout.connect(lines);
        layeredLayout.orderLayers();
        layeredLayout.placeX();
        layeredLayout.placeY();
        return layeredLayout;
    }

    /** Returns the paths in the order of the lines. */
    public List<Path> paths() {
        return paths;
    }

    /** Returns the positions in the order of the boxes. */
    public List<Point> boxes() {
        return points.subList(0, boxCount);
    }

    public double width() {
        return points.stream()
                .mapToDouble(point -> point.x + point.width / 2)
                .max()
                .orElse(0);
    }

    public double height() {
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
                Point bend = new Point(LINE_WIDTH, 0);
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
