package io.splashdam.shell;

import io.splashdam.broker.failure.Printable;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;

/**
 * Prints rows as a table. Each column is as wide as its widest cell, and columns of numbers are aligned to the right.
 */
public final class Table {
    private static final String GAP = "  ";

    private final List<String> headings;
    private final List<List<String>> rows = new ArrayList<>();

    /** Creates an empty table. */
    public Table(String... headings) {
        this.headings = List.of(headings);
    }

    /** Adds a row, with one cell for each heading. Empty cells are printed as "-", and control characters are escaped. */
    public void row(Object... cells) {
        if (cells.length != headings.size()) {
            throw new IllegalArgumentException("Expected " + headings.size() + " cells, but got " + cells.length);
        }
        var row = new ArrayList<String>(cells.length);
        for (Object cell : cells) {
            String text = Printable.line(String.valueOf(cell));
            row.add(text.isEmpty() ? "-" : text);
        }
        rows.add(row);
    }

    /** Returns whether the table has no rows. */
    public boolean isEmpty() {
        return rows.isEmpty();
    }

    /** Prints the headings and the first rows. Refers to {@code -o json} if there are more. */
    public void print(PrintStream out, int maxRows) {
        var first = new Table(headings.toArray(String[]::new));
        first.rows.addAll(rows.subList(0, Math.min(maxRows, rows.size())));
        first.print(out);
        if (rows.size() > maxRows) {
            out.println("and " + (rows.size() - maxRows) + " more; -o json lists all");
        }
    }

    /** Prints the headings and all rows. */
    public void print(PrintStream out) {
        int columns = headings.size();
        int[] widths = new int[columns];
        boolean[] numeric = new boolean[columns];
        for (int c = 0; c < columns; c++) {
            widths[c] = headings.get(c).length();
            numeric[c] = !rows.isEmpty();
            for (List<String> row : rows) {
                widths[c] = Math.max(widths[c], row.get(c).length());
                numeric[c] &= isNumber(row.get(c));
            }
        }
        printRow(out, headings, widths, numeric);
        for (List<String> row : rows) {
            printRow(out, row, widths, numeric);
        }
    }

    private static void printRow(PrintStream out, List<String> row, int[] widths, boolean[] numeric) {
        var line = new StringBuilder();
        for (int c = 0; c < widths.length; c++) {
            String padding = " ".repeat(widths[c] - row.get(c).length());
            line.append(numeric[c] ? padding + row.get(c) : row.get(c) + padding)
                    .append(GAP);
        }
        out.println(line.toString().stripTrailing());
    }

    private static boolean isNumber(String cell) {
        return cell.equals("-") || (!cell.isEmpty() && cell.chars().allMatch(c -> "0123456789.,-".indexOf(c) >= 0));
    }
}
