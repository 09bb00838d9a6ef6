package io.splashdam.shell.plot;

import java.util.ArrayList;
import java.util.List;

/** The size, weight and colour of a text. */
enum TextStyle {
    HEADING(16, true, "#1f2328"),
    TITLE(13, true, "#1f2328"),
    NORMAL(12, false, "#1f2328"),
    SMALL(11, false, "#57606a");

    private final int sizePixels;
    private final boolean isBold;
    private final String colour;

    TextStyle(int sizePixels, boolean isBold, String colour) {
        this.sizePixels = sizePixels;
        this.isBold = isBold;
        this.colour = colour;
    }

    String attributes() {
        return "font-size=\"" + sizePixels + "\" fill=\"" + colour + "\"" + (isBold ? " font-weight=\"bold\"" : "");
    }

    double lineHeight() {
        return sizePixels * 1.35;
    }

    /** Estimates the width in pixels. The estimate suffices for DejaVu Sans, the widest of the usual fonts. */
    double width(String text) {
        return text.length() * sizePixels * (isBold ? 0.64 : 0.57);
    }

    /** Breaks the text at spaces into lines of at most the given width in pixels. */
    List<String> wrap(String text, double width) {
        List<String> lines = new ArrayList<>();
        String line = "";
        for (String word : text.split(" ", -1)) {
            if (!line.isEmpty() && width(line + " " + word) > width) {
                lines.add(line);
                line = "";
            }
            line = line.isEmpty() ? word : line + " " + word;
        }
        lines.add(line);
        return lines;
    }
}
