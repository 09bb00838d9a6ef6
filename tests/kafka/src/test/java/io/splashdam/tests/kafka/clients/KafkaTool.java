package io.splashdam.tests.kafka.clients;

import io.splashdam.broker.process.JavaCommand;
import io.splashdam.tests.kafka.clients.ForeignProgram.Outcome;
import java.io.File;
import java.nio.file.Path;
import java.util.List;

/** Runs Kafka's command-line tools in a JVM of their own, as Kafka's scripts do. */
final class KafkaTool {
    private static final String PACKAGE = "org.apache.kafka.tools.";

    private KafkaTool() {}

    /**
     * Runs a tool.
     *
     * @param name the name of the tool's class, without its package
     */
    static Outcome run(String in, String name, Object... arguments) throws Exception {
        List<String> command = java();
        command.addAll(ForeignProgram.command(PACKAGE + name, arguments));
        return ForeignProgram.run(in, command);
    }

    /** Runs several tools one after the other in one JVM. Each line contains a class name and its arguments. */
    static Outcome batch(String lines) throws Exception {
        List<String> command = java();
        command.add(ToolBatch.class.getName());
        return ForeignProgram.run(lines, command);
    }

    static List<String> java() {
        return JavaCommand.withClassPath(classPath());
    }

    /**
     * Returns the class path. It starts with the tools and their version of kafka-clients; compression and logging
     * libraries are those of this JVM.
     */
    private static String classPath() {
        Path tools = Path.of("target", "kafka-tools").toAbsolutePath();
        return tools.resolve("*") + File.pathSeparator + System.getProperty("java.class.path");
    }
}
