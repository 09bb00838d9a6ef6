package io.splashdam.streams.picture;

import io.splashdam.broker.graph.LayeredLayout;
import io.splashdam.broker.graph.LayeredLayout.Path;
import io.splashdam.broker.graph.LayeredLayout.Point;
import io.splashdam.streams.picture.Diagram.Box;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Writes a diagram as an SVG document. */
final class Svg {
    private static final double CHAR = 7.2;
    private static final double SMALL_CHAR = 6.1;
    private static final double PADDING = 14;
    private static final double LINE = 16;
    private static final int LONGEST = 40;
    private static final double MARGIN = 24;
    private static final double LEGEND = 26;

    /**
     * Background colours of the groups of operators. They are light enough for dark text, and are reused if there are
     * more groups.
     */
    private static final List<String> COLOURS =
            List.of("#dbeafe", "#dcfce7", "#fef3c7", "#fce7f3", "#e0e7ff", "#ccfbf1", "#fee2e2", "#ede9fe");

    private static final String STYLE = """
        <style>
          text { font: 13px ui-sans-serif, system-ui, sans-serif; fill: #1f2937; text-anchor: middle; }
          .small { font-size: 11px; fill: #4b5563; }
          .legend { text-anchor: start; font-size: 12px; fill: #6b7280; }
          .box { stroke: #64748b; stroke-width: 1; }
          .topic { fill: #f1f5f9; stroke: #334155; stroke-width: 1.4; }
          .connector { fill: #ffffff; stroke: #0f172a; stroke-width: 2.5; }
          .between { stroke-dasharray: 5 3; }
          .line { fill: none; stroke: #64748b; stroke-width: 1.3; }
          .tip { fill: #64748b; }
          @media (prefers-color-scheme: dark) { .line { stroke: #cbd5e1; } .tip { fill: #cbd5e1; } .legend { fill: #cbd5e1; } }
        </style>
        <defs><marker id="tip" viewBox="0 0 8 8" refX="7" refY="4" markerWidth="8" markerHeight="8" orient="auto">\
        <path class="tip" d="M0,0 L8,4 L0,8 z"/></marker></defs>
        """;

    private final LayeredLayout layeredLayout;
    private final Map<Integer, String> groups;
    private final List<Box> boxes;
    private final StringBuilder text = new StringBuilder();

    Svg(Diagram diagram) {
        groups = diagram.groups();
        boxes = diagram.boxes();
        layeredLayout = layout(diagram);
    }

    static LayeredLayout layout(Diagram diagram) {
        return LayeredLayout.of(
                diagram.boxes().stream()
                        .map(box -> new LayeredLayout.Size(width(box), height(box)))
                        .toList(),
                diagram.lines());
    }

    static double width(Box box) {
        double widest = shorten(box.label()).length() * CHAR;
        for (String line : box.details()) {
            widest = Math.max(widest, (shorten(line).length() + 2) * SMALL_CHAR);
        }
        return Math.max(64, widest + 2 * PADDING);
    }

    static double height(Box box) {
        return 30 + box.details().size() * LINE;
    }

    private static String shorten(String label) {
        return label.length() <= LONGEST ? label : label.substring(0, LONGEST - 1) + "…";
    }

    @Override
    public String toString() {
        double legendWidth =
                groups.values().stream().mapToDouble(Svg::legendWidth).sum();
        double width = Math.max(layeredLayout.width(), legendWidth) + 2 * MARGIN;
        double height = layeredLayout.height() + 2 * MARGIN + LEGEND;
        text.append(format(
                "<svg xmlns=\"http://www.w3.org/2000/svg\" width=\"%.0f\" height=\"%.0f\" viewBox=\"0 0 %.0f %.0f\">%n",
                width, height, width, height));
        text.append(STYLE);
        text.append(format("<g transform=\"translate(%.1f,%.1f)\">%n", (width - layeredLayout.width()) / 2, MARGIN));
        layeredLayout.paths().forEach(this::draw);
        boxes.forEach(box -> draw(box, layeredLayout.boxes().get(box.number())));
        text.append("</g>\n");
        double x = MARGIN;
        for (Map.Entry<Integer, String> group : groups.entrySet()) {
            double y = height - MARGIN;
            text.append(format(
                    "<rect class=\"box\" x=\"%.1f\" y=\"%.1f\" width=\"14\" height=\"14\" rx=\"3\" fill=\"%s\"/>"
                            + "<text class=\"legend\" x=\"%.1f\" y=\"%.1f\">%s</text>%n",
                    x, y - 12, colour(group.getKey()), x + 20, y, escaped(group.getValue())));
            x += legendWidth(group.getValue());
        }
        return text.append("</svg>\n").toString();
    }

    private static double legendWidth(String name) {
        return name.length() * CHAR + 30;
    }

    private void draw(Path path) {
        List<Point> points = path.points();
        Point last = points.getLast();
        double x = points.get(0).x();
        double y = points.get(0).y() + points.get(0).height() / 2;
        text.append(format("<path class=\"line\" marker-end=\"url(#tip)\" d=\"M%.1f,%.1f", x, y));
        for (Point point : points.subList(1, points.size())) {
            double to = point == last ? point.y() - point.height() / 2 - 1 : point.y();
            double bow = (to - y) / 2;
            text.append(format(" C%.1f,%.1f %.1f,%.1f %.1f,%.1f", x, y + bow, point.x(), to - bow, point.x(), to));
            x = point.x();
            y = to;
        }
        text.append("\"/>\n");
    }

    private void draw(Box box, Point point) {
        double left = point.x() - point.width() / 2;
        double top = point.y() - point.height() / 2;
        boolean isOperator = box.kind() == Diagram.Kind.OPERATOR;
        text.append("<g><title>").append(escaped(box.fullName())).append("</title>");
        text.append(format(
                "<rect class=\"%s\" x=\"%.1f\" y=\"%.1f\" width=\"%.1f\" height=\"%.1f\" rx=\"%.0f\"%s/>",
                switch (box.kind()) {
                    case OPERATOR -> "box";
                    case TOPIC -> "topic";
                    case REPARTITION -> "topic between";
                    case CONNECTOR -> "connector";
                },
                left,
                top,
                point.width(),
                point.height(),
                isOperator ? 5 : box.kind() == Diagram.Kind.CONNECTOR ? 0 : point.height() / 2,
                isOperator ? " fill=\"" + colour(box.group()) + "\"" : ""));
        double y = top + 20;
        text.append(format("<text x=\"%.1f\" y=\"%.1f\">", point.x(), y))
                .append(escaped(shorten(box.label())))
                .append("</text>");
        for (String line : box.details()) {
            y += LINE;
            text.append(format("<text class=\"small\" x=\"%.1f\" y=\"%.1f\">", point.x(), y))
                    .append(isOperator ? "⛁ " : "")
                    .append(escaped(shorten(line)))
                    .append("</text>");
        }
        text.append("</g>\n");
    }

    private static String colour(int group) {
        return COLOURS.get(group % COLOURS.size());
    }

    private static String format(String form, Object... values) {
        return String.format(Locale.ROOT, form.replace("%n", "\n"), values);
    }

    private static String escaped(String label) {
        return label.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;");
    }
}
