package io.splashdam.shell.plot;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;

/** Builds a report as one HTML page without scripts or outside references. Owned by one thread. */
public final class HtmlPage {
    private final StringBuilder page = new StringBuilder();

    /** Begins the page with its heading. */
    public HtmlPage(String heading) {
        add("<!DOCTYPE html>\n<html lang=\"en\">\n<head>\n<meta charset=\"utf-8\">");
        add("<meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">");
        add("<title>%s</title>", heading);
        page.append("<style>\n").append(styleSheet()).append("</style>\n</head>\n<body>\n<main>\n");
        add("<h1>%s</h1>", heading);
    }

    /** Returns the complete page. Write it as UTF-8. */
    @Override
    public String toString() {
        return page + "</main>\n</body>\n</html>\n";
    }

    /** Adds a picture in a frame. */
    public void addFigure(Picture picture) {
        page.append("<figure>").append(picture.toSvg()).append("</figure>\n");
    }

    /** Adds a table below a heading. The first row names the columns, and the first column names the rows. */
    public void addTable(String heading, List<List<String>> rows) {
        add("<h2>%s</h2>\n<div class=\"scroll\"><table class=\"narrow\">\n<thead>", heading);
        addRow("th", rows.get(0));
        add("</thead>\n<tbody>");
        rows.stream().skip(1).forEach(row -> addRow("td", row));
        add("</tbody>\n</table></div>");
    }

    private void addRow(String element, List<String> cells) {
        add("<tr><%s>%s</%s>", element, cells.get(0), element);
        cells.stream().skip(1).forEach(cell -> add("<%s class=\"number\">%s</%s>", element, cell, element));
        add("</tr>");
    }

    /** Adds a list with a class of the style sheet, unless it is empty. */
    public void addList(String style, List<String> items) {
        if (!items.isEmpty()) {
            add("<ul class=\"%s\">", style);
            items.forEach(item -> add("<li>%s</li>", item));
            add("</ul>");
        }
    }

    /** Adds a line of markup, in which each {@code %s} is replaced by the next text with HTML's characters escaped. */
    public void add(String markup, String... texts) {
        String[] parts = markup.split("%s", -1);
        page.append(parts[0]);
        for (int i = 1; i < parts.length; i++) {
            page.append(escape(texts[i - 1])).append(parts[i]);
        }
        page.append('\n');
    }

    private static String escape(String text) {
        return text.replace("&", "&amp;")
                .replace("<", "&lt;")
                .replace(">", "&gt;")
                .replace("\"", "&quot;");
    }

    private static String styleSheet() {
        try (InputStream in = Objects.requireNonNull(HtmlPage.class.getResourceAsStream("report.css"))) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
