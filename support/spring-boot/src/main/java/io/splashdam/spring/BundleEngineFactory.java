package io.splashdam.spring;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.apache.kafka.common.config.SslConfigs;
import org.springframework.boot.kafka.autoconfigure.SslBundleSslEngineFactory;
import org.springframework.boot.ssl.SslBundle;

/**
 * Gives Kafka's clients the certificates of one of Spring's bundles. Spring passes the bundle as an object, but the keys of a pipeline
 * are texts, so a number stands for it. The clients create this factory from its class name.
 */
public final class BundleEngineFactory extends SslBundleSslEngineFactory {
    private static final String NUMBER = "ssl.spring.bundle.number";

    /** Has at most one entry for each context that this process has started. */
    private static final List<SslBundle> BUNDLES = new CopyOnWriteArrayList<>();

    /** Returns the settings with which a client uses a bundle. */
    static Map<String, String> settingsFor(SslBundle bundle) {
        BUNDLES.add(bundle);
        return Map.of(
                SslConfigs.SSL_ENGINE_FACTORY_CLASS_CONFIG,
                BundleEngineFactory.class.getName(),
                NUMBER,
                String.valueOf(BUNDLES.indexOf(bundle)));
    }

    @Override
    public void configure(Map<String, ?> configs) {
        Map<String, Object> all = new HashMap<>(configs);
        all.put(SslBundle.class.getName(), BUNDLES.get(Integer.parseInt(String.valueOf(configs.get(NUMBER)))));
        super.configure(all);
    }
}
