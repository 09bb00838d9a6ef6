package io.splashdam.console.schemas;

import static org.assertj.core.api.Assertions.assertThat;

import io.splashdam.broker.Splashdam;
import io.splashdam.console.Api;
import io.splashdam.console.messages.Records;
import java.io.File;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Runs a console in a class loader that lacks the optional module. */
@Timeout(120)
class WithoutSchemasIT {
    /** Receives the names of the missing classes that have been requested. */
    public static final class Visit implements Consumer<List<String>> {
        @Override
        public void accept(List<String> requested) {
            String produce = "{\"value\": {\"text\": \"tea\"}}";
            try (Splashdam node = Splashdam.inMemory()) {
                Api api = new Api(node.console(0));
                node.client().createTopic("orders", 1, Map.of());
                Records.append(node, "orders", 0, "k", "\0\0\0\0\1\6tea");

                api.post("topics/orders/produce", produce).json();
                assertThat(api.post("topics/orders/search", "{\"where\": \"tea\"}")
                                .body())
                        .contains("\"matches\":2", "\"gaps\":[]");
                for (String route : List.of("schemas", "schemas/orders-value", "schema-ids/1")) {
                    assertThat(api.get(route).error(404)).contains("--schemas");
                }
            }
            try (Splashdam node = Splashdam.inMemory(Map.of("console.schema.registry.url", "http://127.0.0.1:1"))) {
                Api api = new Api(node.console(0));
                node.client().createTopic("orders", 1, Map.of());
                Records.append(node, "orders", 0, "k", "tea");
                api.post("topics/orders/search", "{\"where\": \"tea\"}").json();
                assertThat(requested).isEmpty();

                Records.append(node, "orders", 0, "k", "\0\0\0\0\1\6tea");
                assertThat(api.post("topics/orders/search", "{}").json().toString())
                        .contains("splashdam-registry");
            }
        }
    }

    @Test
    @SuppressWarnings("unchecked")
    void theConsoleWorksAndLoadsNoneOfItsClasses() throws Exception {
        List<URL> classPath = new ArrayList<>();
        for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
            classPath.add(Path.of(entry).toUri().toURL());
        }
        List<String> requested = new CopyOnWriteArrayList<>();
        // The loader stays open, because threads of the broker may still load classes while they end.
        var loader = new URLClassLoader(classPath.toArray(URL[]::new), ClassLoader.getPlatformClassLoader()) {
            @Override
            protected Class<?> findClass(String name) throws ClassNotFoundException {
                if (name.startsWith("io.splashdam.schemas.") || name.startsWith("io.splashdam.registry.")) {
                    requested.add(name);
                    throw new ClassNotFoundException(name);
                }
                return super.findClass(name);
            }
        };
        ClassLoader before = Thread.currentThread().getContextClassLoader();
        Thread.currentThread().setContextClassLoader(loader);
        try {
            Object visit =
                    loader.loadClass(Visit.class.getName()).getConstructor().newInstance();
            ((Consumer<List<String>>) visit).accept(requested);
        } finally {
            Thread.currentThread().setContextClassLoader(before);
        }
    }
}
