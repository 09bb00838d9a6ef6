package io.splashdam.streams.picture;

import io.splashdam.streams.picture.Diagram.Box;
import java.util.List;

/** Writes a diagram as a Mermaid flowchart. */
final class Mermaid {
    private Mermaid() {}

    static String of(Diagram diagram) {
        StringBuilder text = new StringBuilder("flowchart TD\n");
        diagram.boxes().stream()
                .filter(box -> box.group() == Diagram.NO_GROUP)
                .forEach(box -> text.append("  ").append(shape(box)).append('\n'));
        diagram.groups().forEach((group, name) -> {
            text.append("  subgraph part" + group + "[" + quoted(name, List.of()) + "]\n");
            diagram.boxes().stream()
                    .filter(box -> box.group() == group)
                    .forEach(box -> text.append("    ").append(shape(box)).append('\n'));
            text.append("  end\n");
        });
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
                    case CONNECTOR -> "[[" + label + "]]";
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
