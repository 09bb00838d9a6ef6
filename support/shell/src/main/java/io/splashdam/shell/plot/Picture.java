package io.splashdam.shell.plot;

import java.util.List;

/**
 * Charts in a grid, as one SVG document. It has no scripts, style sheets, ids or outside references, so any number of
 * pictures can be embedded in one HTML page. Its background is opaque, so it is also readable on a dark page.
 *
 * @param title the name of the picture for screen readers; it is shown as a heading if there are several charts
 * @param columns the number of charts in a row
 * @param notes sentences below the charts, such as the conditions of the measurement
 */
public record Picture(String title, int columns, List<Chart> charts, List<String> notes) {
    private static final double MARGIN = 14;
    private static final double GAP = 18;
    private static final double SINGLE_WIDTH = 720;
    private static final double PANEL_WIDTH = 430;

    public Picture {
        if (columns < 1 || charts.isEmpty()) {
            throw new IllegalArgumentException("Expected at least one column and one chart, but got " + columns
                    + " columns and " + charts.size() + " charts");
        }
        charts = List.copyOf(charts);
        notes = List.copyOf(notes);
    }

    /** Returns a picture of one chart. */
    public static Picture of(Chart chart) {
        return new Picture(chart.title(), 1, List.of(chart), List.of());
    }

    /** Returns a picture of several charts, which fill the rows from left to right. */
    public static Picture of(String title, int columns, List<? extends Chart> charts) {
        return new Picture(title, columns, List.copyOf(charts), List.of());
    }

    /** Returns this picture with the given sentences below its charts. */
    public Picture withNotes(List<String> sentences) {
        return new Picture(title, columns, charts, sentences);
    }

    /** Returns the {@code svg} element, without an XML declaration. Write it as UTF-8. */
    public String toSvg() {
        double panelWidth = columns == 1 ? SINGLE_WIDTH : PANEL_WIDTH;
        double width = columns * (panelWidth + GAP) - GAP;
        Canvas canvas = new Canvas();
        double top = MARGIN;
        if (charts.size() > 1) {
            top = canvas.paragraph(MARGIN, top, width, TextStyle.HEADING, title) + GAP / 2;
        }
        for (int first = 0; first < charts.size(); first += columns) {
            double rowHeight = 0;
            for (int column = 0; column < columns && first + column < charts.size(); column++) {
                Chart.Drawing drawing = charts.get(first + column).draw(panelWidth);
                canvas.group(MARGIN + column * (panelWidth + GAP), top, drawing.elements());
                rowHeight = Math.max(rowHeight, drawing.height());
            }
            top += rowHeight + GAP / 2;
        }
        for (String note : notes) {
            top = canvas.paragraph(MARGIN, top, width, TextStyle.SMALL, note);
        }
        return canvas.document(title, description(), width + 2 * MARGIN, top + MARGIN);
    }

    private String description() {
        return String.join("; ", charts.stream().map(Chart::title).toList());
    }
}
