package io.splashdam.console.diagram;

import io.splashdam.broker.graph.LayeredLayout;
import io.splashdam.broker.graph.LayeredLayout.Line;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Lays out boxes of one size, and remembers the latest layouts, because a screen asks for the same one each second. Thread-safe. */
public final class Layouts {
    private static final int MAX_REMEMBERED = 16;

    private final LayeredLayout.Size turnedBox;
    private final Map<List<?>, Layout> remembered = new ConcurrentHashMap<>();

    /** Holds a position in pixels. */
    public record Spot(int x, int y) {}

    /** Holds the centres of the boxes, and for each edge the centres and the points between them. */
    public record Layout(int height, Map<String, Spot> boxes, Map<Edge, List<Spot>> paths) {
        public Spot of(String box) {
            return Objects.requireNonNull(boxes.get(box));
        }

        public List<Spot> of(Edge edge) {
            return Objects.requireNonNull(paths.get(edge));
        }
    }

    /** Creates layouts for boxes of this size in pixels. */
    public Layouts(int width, int height) {
        turnedBox = new LayeredLayout.Size(/* width= */ height, /* height= */ width);
    }

    /** Returns the layout. An edge that closes a cycle leads from right to left. No edge may connect a box with itself. */
    public Layout of(Collection<String> boxes, Collection<Edge> edges) {
        if (remembered.size() > MAX_REMEMBERED) {
            remembered.clear();
        }
        List<String> boxList = List.copyOf(boxes);
        List<Edge> edgeList = List.copyOf(edges);
        return remembered.computeIfAbsent(List.of(boxList, edgeList), absent -> compute(boxList, edgeList));
    }

    private Layout compute(List<String> boxes, List<Edge> edges) {
        List<String> finished = new ArrayList<>();
        Set<String> seen = new HashSet<>();
        Set<String> targets = edges.stream().map(Edge::to).collect(Collectors.toSet());
        boxes.stream()
                .sorted(Comparator.comparing(targets::contains))
                .forEach(box -> visit(box, edges, seen, finished));
        Predicate<Edge> isBackward = edge -> finished.indexOf(edge.from()) < finished.indexOf(edge.to());
        List<Line> lines = edges.stream()
                .map(edge -> isBackward.test(edge) ? new Edge(edge.to(), edge.from()) : edge)
                .map(edge -> new Line(boxes.indexOf(edge.from()), boxes.indexOf(edge.to())))
                .toList();
        LayeredLayout turned = LayeredLayout.of(Collections.nCopies(boxes.size(), turnedBox), lines);
        Map<String, Spot> spots = new HashMap<>();
        for (int i = 0; i < boxes.size(); i++) {
            spots.put(boxes.get(i), spot(turned.boxes().get(i)));
        }
        Map<Edge, List<Spot>> paths = new HashMap<>();
        for (int i = 0; i < edges.size(); i++) {
            List<Spot> path = new ArrayList<>(
                    turned.paths().get(i).points().stream().map(Layouts::spot).toList());
            if (isBackward.test(edges.get(i))) {
                Collections.reverse(path);
            }
            paths.put(edges.get(i), path);
        }
        return new Layout((int) turned.width(), spots, paths);
    }

    /** Searches depth first. Only an edge that closes a cycle leads to a box that is finished later. */
    private static void visit(String box, List<Edge> edges, Set<String> seen, List<String> finished) {
        if (seen.add(box)) {
            for (Edge edge : edges) {
                if (edge.from().equals(box)) {
                    visit(edge.to(), edges, seen, finished);
                }
            }
            finished.add(box);
        }
    }

    private static Spot spot(LayeredLayout.Point turned) {
        return new Spot((int) turned.y(), (int) turned.x());
    }
}
