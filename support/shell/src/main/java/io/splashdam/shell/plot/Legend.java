package io.splashdam.shell.plot;

import java.util.List;

/** Names the series of a chart, in as many rows as the width requires. */
final class Legend {
    private static final double SAMPLE_WIDTH = 24;
    private static final double ROW_HEIGHT = 18;

    /** Draws the sample of a series, which starts at x and is vertically centred at y. */
    interface Sample {
        void draw(int series, double x, double y, double width);
    }

    private Legend() {}

    /** Draws the legend and returns the y coordinate below it. A single series needs no legend. */
    static double draw(Canvas canvas, double top, double width, List<String> names, Sample sample) {
        if (names.size() < 2) {
            return top;
        }
        double x = 0;
        double y = top + ROW_HEIGHT / 2;
        for (int series = 0; series < names.size(); series++) {
            double entryWidth = SAMPLE_WIDTH + 5 + TextStyle.NORMAL.width(names.get(series));
            if (x > 0 && x + entryWidth > width) {
                x = 0;
                y += ROW_HEIGHT;
            }
            sample.draw(series, x, y, SAMPLE_WIDTH);
            canvas.text(x + SAMPLE_WIDTH + 5, y, TextStyle.NORMAL, Canvas.Anchor.START, names.get(series));
            x += entryWidth + 14;
        }
        return y + ROW_HEIGHT / 2;
    }
}
