package io.splashdam.streams.picture;

import io.splashdam.streams.picture.Diagram.Box;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Writes a diagram as a Mermaid flowchart. */
final class Mermaid {
    private Mermaid() {}

    static String of(Diagram diagram) {
        StringBuilder text = new StringBuilder("flowchart TD\n");
        diagram.boxes().stream()
                .filter(box -> box.subTopology() == Diagram.NO_SUB_TOPOLOGY)
                .forEach(box -> text.append("  ").append(shape(box)).append('\n'));
        for (int part : diagram.boxes().stream().map(Box::subTopology).collect(Collectors.toCollection(TreeSet::new))) {
            if (part != Diagram.NO_SUB_TOPOLOGY) {
                text.append("  subgraph part")
                        .append(part)
                        .append("[\"sub-topology ")
                        .append(part)
                        .append("\"]\n");
                diagram.boxes().stream()
                        .filter(box -> box.subTopology() == part)
                        .forEach(box -> text.append("    ").append(shape(box)).append('\n'));
                text.append("  end\n");
            }
        }
        diagram.lines()
                .forEach(line -> text.append("  n")
                        .append(line.from())
                        .append(" --> n")
                        .append(line.to())
                        .append('\n'));
        return text.toString();
    }

    private static String shape(Box box) {
        String label = quoted(box.label(), box.details());
        return "n" + box.number()
                + switch (box.kind()) {
                    case TOPIC -> "([" + label + "])";
                    case REPARTITION -> "[/" + label + "/]";
                    case OPERATOR -> "[" + label + "]";
                };
    }

    private static String quoted(String label, List<String> detail) {
        StringBuilder text = new StringBuilder("\"").append(escaped(label));
        detail.forEach(line -> text.append("<br/><small>").append(escaped(line)).append("</small>"));
        return text.append('"').toString();
    }

    private static String escaped(String text) {
        return text.replace("#", "#35;")
                .replace("\"", "#quot;")
                .replace("<", "#lt;")
                .replace(">", "#gt;");
    }
}
