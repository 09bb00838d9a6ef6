package io.splashdam.pipeline.internal.plugin;

import io.splashdam.broker.config.setting.NearestKey;
import io.splashdam.pipeline.internal.graph.PluginDefinition;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Turns the stack traces and validations of Kafka Connect into single lines with a remedy. Pure. */
public final class PluginErrors {
    private static final int MAX_CAUSE_CHARS = 400;
    private static final int TYPO_BOUND = 2;
    private static final Pattern NO_PLUGIN =
            Pattern.compile("Failed to find any class that implements Connector and which name matches ([^,]+)");
    private static final Pattern WRAPPER = Pattern.compile(
            "Exiting Worker.*|Tolerance exceeded.*|Failed to start connector.*|An exception occurred in the change event.*");
    private static final Pattern EXCEPTION_NAMES =
            Pattern.compile("^(Caused by: )?([\\w$]+(\\.[\\w$]+)+(?<!NotFoundException|Error): )*");
    private static final Pattern ADDRESS = Pattern.compile("\\w:\\d+");
    private static final String INSTALL = "`splashdam connectors --install GROUP:ARTIFACT:VERSION`";

    private record Remedy(String symptom, String text) {}

    private static final List<Remedy> REMEDIES = List.of(
            new Remedy(
                    "io\\.confluent\\.connect\\.avro\\.AvroConverter could not be found",
                    "name the built-in AvroConverter without a package, which has the same format"),
            new Remedy(
                    "Illegal (character in|initial character):",
                    "rename it for Avro, as Debezium's schema.name.adjustment.mode and field.name.adjustment.mode do"),
            new Remedy("not a subtype", "remove the jars of Jackson and Kafka from the plugin's folder"),
            new Remedy(
                    "NoClassDefFound|ClassNotFound|No suitable driver|Class \\S+ could not be found",
                    "add the missing jar to the plugin's folder, and restart the worker"),
            new Remedy(
                    "(?i)connection .{0,80}refused|UnknownHost|connect timed out|connection attempt failed|unable to connect",
                    "check that its system runs at that address"),
            new Remedy(
                    "schemas\\.enable|Converting byte\\[] to Kafka Connect",
                    "check that key.converter and value.converter fit the records"));

    private PluginErrors() {}

    /** Explains a failure by its outermost and its innermost cause. */
    public static String of(Throwable failure) {
        return of(trace(failure));
    }

    public static String trace(Throwable failure) {
        StringWriter trace = new StringWriter();
        failure.printStackTrace(new PrintWriter(trace));
        return trace.toString();
    }

    /** Explains a message or a stack trace. */
    public static String of(String trace) {
        Matcher missing = NO_PLUGIN.matcher(trace);
        if (missing.find()) {
            return "no plugin has " + PluginDefinition.CLASS + "=" + missing.group(1)
                    + "; correct the name (see --list-plugins), or add the plugin with " + INSTALL
                    + " and restart the worker";
        }
        List<String> causes = Stream.concat(
                        trace.lines().limit(1), trace.lines().filter(line -> line.startsWith("Caused by: ")))
                .map(line -> sentence(EXCEPTION_NAMES.matcher(line).replaceFirst("")))
                .toList();
        // Below the cause that names an address, there is only "Connection refused".
        String inner = causes.stream()
                .reduce(
                        "",
                        (above, below) -> ADDRESS.matcher(above).find() && below.startsWith("Connection refused")
                                ? above
                                : below);
        String outer = causes.stream()
                .filter(WRAPPER.asMatchPredicate().negate())
                .findFirst()
                .orElse(inner);
        return (outer.contains(inner) ? outer : outer + ": " + inner) + remedy(trace, "");
    }

    /**
     * Explains a validation. Returns an empty text if it has found nothing.
     *
     * @param errors has an entry for each setting that the plugin knows
     */
    public static String ofValidation(Map<String, String> config, Map<String, List<String>> errors) {
        String found = new TreeMap<>(errors)
                .entrySet().stream()
                        .filter(each -> !each.getValue().isEmpty())
                        .map(each -> each.getKey()
                                + (config.containsKey(each.getKey()) ? "=" + config.get(each.getKey()) : "") + ": "
                                + sentence(each.getValue().get(0)))
                        .collect(Collectors.joining("; "));
        return found.isEmpty() ? "" : found + remedy(found, "; correct the settings");
    }

    /** Returns a warning for each unknown key that resembles a known one, because Kafka Connect ignores such keys. */
    public static List<String> typos(Set<String> given, Set<String> known) {
        return given.stream()
                .filter(key -> !known.contains(key))
                .sorted()
                .flatMap(key -> Stream.ofNullable(NearestKey.find(key, known, TYPO_BOUND))
                        .map(nearest -> "the plugin does not declare " + key + "; did you mean " + nearest + "?"))
                .toList();
    }

    private static String remedy(String text, String otherwise) {
        return REMEDIES.stream()
                .filter(each -> Pattern.compile(each.symptom).matcher(text).find())
                .map(each -> "; " + each.text)
                .findFirst()
                .orElse(otherwise);
    }

    /** Cuts only between words, so that no part of a secret is left over. */
    private static String sentence(String text) {
        String line = text.replaceAll("\\s+", " ").replaceFirst("[.: ]+$", "");
        return line.length() <= MAX_CAUSE_CHARS
                ? line
                : line.substring(0, line.lastIndexOf(' ', MAX_CAUSE_CHARS) + 1) + "...";
    }
}
