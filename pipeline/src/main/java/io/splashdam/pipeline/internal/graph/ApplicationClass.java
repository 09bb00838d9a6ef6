package io.splashdam.pipeline.internal.graph;

import io.splashdam.pipeline.PipelineException;
import io.splashdam.pipeline.PipelineException.Reason;
import io.splashdam.streams.Application;
import io.splashdam.streams.StreamsConfig;
import io.splashdam.streams.Topology;
import io.splashdam.streams.engine.remedy.Remedy;
import java.io.File;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.net.MalformedURLException;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Loads the class that {@code --app} or {@code app.NAME.class} names, and adapts it to {@link Application}. */
final class ApplicationClass {
    private static final Remedy CLASSPATH = new Remedy("--classpath", "the key classpath", "the key classpath");

    private ApplicationClass() {}

    /**
     * Loads the application.
     *
     * @throws PipelineException if the class does not exist or is not an application
     */
    static Application load(String name, ClassLoader loader, List<String> classpath) {
        Class<?> found;
        try {
            found = Class.forName(name, true, loader);
        } catch (ClassNotFoundException e) {
            throw new PipelineException(
                    Reason.NOT_FOUND,
                    "there is no class " + name + " in " + classpath
                            + "; give the full name including the package, and the jar with " + CLASSPATH);
        } catch (LinkageError e) {
            throw new PipelineException(
                    Reason.FAILED,
                    "class " + name + " cannot be loaded (" + e + "); is a jar missing in " + CLASSPATH + "?");
        }
        return Application.class.isAssignableFrom(found) ? instance(found) : ofStaticMethod(found);
    }

    /** Adds jars and directories to the class path of this thread and of the threads that it starts. */
    static ClassLoader use(List<String> classpath) {
        ClassLoader present = Thread.currentThread().getContextClassLoader();
        if (classpath.isEmpty() && present != null) {
            return present;
        }
        ClassLoader loader = new ApplicationLoader(urls(classpath));
        Thread.currentThread().setContextClassLoader(loader);
        return loader;
    }

    private static URL[] urls(List<String> classpath) {
        List<URL> urls = new ArrayList<>();
        for (Path path :
                classpath.stream().flatMap(entry -> expanded(entry).stream()).toList()) {
            if (!Files.exists(path)) {
                throw new PipelineException(Reason.NOT_FOUND, CLASSPATH + ": " + path + " does not exist");
            }
            try {
                urls.add(path.toUri().toURL());
            } catch (MalformedURLException e) {
                throw new PipelineException(
                        Reason.INVALID, CLASSPATH + " " + path + " cannot be used: " + e.getMessage());
            }
        }
        return urls.toArray(URL[]::new);
    }

    /** As for {@code java -cp}, a last element {@code *} stands for the jars of its directory. Windows has no path with it. */
    private static List<Path> expanded(String entry) {
        if (!new File(entry).getName().equals("*")) {
            return List.of(Path.of(entry));
        }
        try (Stream<Path> files = Files.list(Path.of(entry.substring(0, entry.lastIndexOf('*'))))) {
            return files.filter(file -> file.toString().matches(".*\\.(jar|JAR)"))
                    .sorted()
                    .toList();
        } catch (IOException e) {
            throw new PipelineException(
                    Reason.NOT_FOUND, CLASSPATH + ": the directory of " + entry + " cannot be read");
        }
    }

    private static Application instance(Class<?> type) {
        try {
            return (Application) type.getDeclaredConstructor().newInstance();
        } catch (InvocationTargetException e) {
            throw threw(type, e);
        } catch (ReflectiveOperationException e) {
            throw new PipelineException(
                    Reason.FAILED, type.getName() + " requires a public constructor without parameters (" + e + ")");
        }
    }

    private static Application ofStaticMethod(Class<?> type) {
        Method method;
        try {
            method = type.getDeclaredMethod("topology");
        } catch (NoSuchMethodException e) {
            throw notAnApplication(type);
        }
        if (method.getReturnType().getName().startsWith("org.apache.kafka.streams.")) {
            throw new PipelineException(
                    Reason.FAILED,
                    type.getName() + ": topology() returns a topology of Kafka Streams; change the imports as described"
                            + " in docs/start/from-kafka-streams.md");
        }
        if (!Modifier.isStatic(method.getModifiers()) || !Topology.class.isAssignableFrom(method.getReturnType())) {
            throw notAnApplication(type);
        }
        // Neither the class nor the method has to be public.
        method.setAccessible(true);
        return config -> topology(type, method, config);
    }

    // The method has no parameter for the settings.
    @SuppressWarnings("unused")
    private static Topology topology(Class<?> type, Method method, StreamsConfig config) {
        try {
            return (Topology) method.invoke(null);
        } catch (InvocationTargetException e) {
            throw threw(type, e);
        } catch (IllegalAccessException e) {
            throw notAnApplication(type);
        }
    }

    private static PipelineException notAnApplication(Class<?> type) {
        return new PipelineException(
                Reason.FAILED,
                type.getName()
                        + " is not an application: expected `public static Topology topology()` or a class that implements "
                        + Application.class.getName());
    }

    private static PipelineException threw(Class<?> type, InvocationTargetException e) {
        return new PipelineException(Reason.FAILED, type.getName() + " threw " + e.getCause());
    }
}
