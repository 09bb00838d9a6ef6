package io.splashdam.spring.test;

import java.util.Map;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.MapPropertySource;
import org.springframework.test.context.ContextCustomizer;
import org.springframework.test.context.MergedContextConfiguration;

/** Keeps a pipeline that fails from ending the process, which also runs the other tests. */
record NoExit() implements ContextCustomizer {
    @Override
    public void customizeContext(ConfigurableApplicationContext context, MergedContextConfiguration configuration) {
        var settings = new MapPropertySource("splashdamNoExit", Map.of("splashdam.exit-on-failure", "false"));
        context.getEnvironment().getPropertySources().addFirst(settings);
    }
}
