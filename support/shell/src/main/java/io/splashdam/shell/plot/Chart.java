package io.splashdam.shell.plot;

/** One panel of a {@link Picture}. */
public sealed interface Chart permits LineChart, BarChart {
    /** Returns the heading of the panel. */
    String title();

    /** Returns the panel as SVG elements with the origin at its top left corner, for a width in pixels. */
    Drawing draw(double width);

    /**
     * A panel that has been drawn.
     *
     * @param elements SVG elements without a root element
     * @param height in pixels
     */
    record Drawing(String elements, double height) {}
}
