package io.splashdam.tests.kafka.clients;

import java.io.BufferedReader;
import java.io.InputStreamReader;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** Runs several of Kafka's tools in one JVM. Each line of the input contains a class name and its arguments. */
public final class ToolBatch {
    private static Ended ended;

    private ToolBatch() {}

    public static void main(String... none) throws Exception {
        goOnAfterTheirExit();
        BufferedReader in = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (String line = in.readLine(); line != null; line = in.readLine()) {
            String[] words = line.split(" ");
            System.out.println("== " + line);
            try {
                Class.forName(words[0]).getMethod("main", String[].class).invoke(null, (Object)
                        Arrays.copyOfRange(words, 1, words.length));
            } catch (InvocationTargetException e) {
                if (!(e.getCause() instanceof Ended end && end.code == 0)) {
                    throw e;
                }
                ended = null;
            }
            System.out.flush();
        }
    }

    /**
     * Prevents a tool from ending the JVM. Uses reflection, because the class has moved in Kafka 4.4, and the tools are
     * those of 4.3.
     */
    private static void goOnAfterTheirExit() throws Exception {
        Class<?> exit = Class.forName("org.apache.kafka.common.utils.Exit");
        Class<?> procedure = Class.forName(exit.getName() + "$Procedure");
        Object instead = Proxy.newProxyInstance(
                procedure.getClassLoader(), new Class<?>[] {procedure}, (proxy, method, arguments) -> {
                    // A tool that catches this error calls exit a second time.
                    if (ended == null) {
                        ended = new Ended((Integer) arguments[0], (String) arguments[1]);
                    }
                    throw ended;
                });
        exit.getMethod("setExitProcedure", procedure).invoke(null, instead);
    }

    /** Thrown instead of ending the JVM. */
    private static final class Ended extends Error {
        private static final long serialVersionUID = 1L;
        private final int code;

        Ended(int code, String message) {
            super("exit " + code + (message == null ? "" : ": " + message));
            this.code = code;
        }
    }
}
