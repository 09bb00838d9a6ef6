package io.splashdam.shell.plot;

import java.util.List;
import java.util.Locale;

/** Collects SVG elements. Coordinates are pixels from the top left corner. Not thread-safe. */
final class Canvas {
    static final String GRID = "#e1e4e8";
    static final String INK = "#424a53";

    /** The palette of Okabe and Ito, which readers with colour blindness can distinguish, without its yellow. */
    private static final List<String> COLOURS =
            List.of("#0072b2", "#d55e00", "#009e73", "#cc79a7", "#e69f00", "#56b4e9", "#000000");

    private static final List<String> DASHES = List.of("none", "7 3", "2 3", "9 3 2 3");

    /** Which point of a text is at its x coordinate. */
    enum Anchor {
        START,
        MIDDLE,
        END
    }

    private final StringBuilder elements = new StringBuilder();

    static String colour(int series) {
        return COLOURS.get(series % COLOURS.size());
    }

    /** Draws one line of text, which is vertically centred at y. */
    void text(double x, double y, TextStyle style, Anchor anchor, String text) {
        add(
                "<text x=\"%.1f\" y=\"%.1f\" %s text-anchor=\"%s\">%s</text>",
                x,
                y + style.lineHeight() / 4,
                style.attributes(),
                anchor.name().toLowerCase(Locale.ROOT),
                escape(text));
    }

    /** Draws a text in as many lines as it needs, and returns the y coordinate below them. */
    double paragraph(double x, double top, double width, TextStyle style, String text) {
        double y = top;
        for (String line : style.wrap(text, width)) {
            text(x, y + style.lineHeight() / 2, style, Anchor.START, line);
            y += style.lineHeight();
        }
        return y;
    }

    void line(double x1, double y1, double x2, double y2, String colour) {
        add("<path d=\"M%.1f %.1fL%.1f %.1f\" stroke=\"%s\"/>", x1, y1, x2, y2, colour);
    }

    void rectangle(double x, double y, double width, double height, String colour) {
        add("<rect x=\"%.1f\" y=\"%.1f\" width=\"%.1f\" height=\"%.1f\" fill=\"%s\"/>", x, y, width, height, colour);
    }

    /** Connects pixel positions. Series differ in their dashes too, so that colour is not the only distinction. */
    void curve(List<Series.Point> pixels, int series) {
        StringBuilder points = new StringBuilder();
        pixels.forEach(pixel -> points.append(String.format(Locale.ROOT, "%.1f,%.1f ", pixel.x(), pixel.y())));
        add(
                "<polyline points=\"%s\" fill=\"none\" stroke=\"%s\" stroke-width=\"2\" stroke-linejoin=\"round\""
                        + " stroke-dasharray=\"%s\"/>",
                points.toString().strip(), colour(series), DASHES.get(series % DASHES.size()));
    }

    /** Draws a dot with a text that browsers show under the pointer. */
    void dot(double x, double y, int series, String tooltip) {
        add(
                "<circle cx=\"%.1f\" cy=\"%.1f\" r=\"3\" fill=\"%s\"><title>%s</title></circle>",
                x, y, colour(series), escape(tooltip));
    }

    void group(double x, double y, String content) {
        add("<g transform=\"translate(%.1f %.1f)\">\n%s</g>", x, y, content);
    }

    String elements() {
        return elements.toString();
    }

    /** Returns the elements inside a root element, which shrinks with a narrow page. */
    String document(String title, String description, double width, double height) {
        return String.format(Locale.ROOT, """
                <svg xmlns="http://www.w3.org/2000/svg" width="%1$.0f" height="%2$.0f" viewBox="0 0 %1$.0f %2$.0f" \
                role="img" font-family="Helvetica, Arial, sans-serif" style="max-width:100%%;height:auto">
                <title>%3$s</title>
                <desc>%4$s</desc>
                <rect width="%1$.0f" height="%2$.0f" rx="6" fill="#ffffff"/>
                %5$s</svg>
                """, width, height, escape(title), escape(description), elements);
    }

    private void add(String format, Object... arguments) {
        elements.append(String.format(Locale.ROOT, format, arguments)).append('\n');
    }

    private static String escape(String text) {
        return text.replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;");
    }
}
