package io.splashdam.spring.test;

import io.splashdam.connect.jdbc.Database;
import java.util.List;
import org.springframework.beans.factory.config.BeanPostProcessor;

/** Refuses a database that outlives the test. Its connectors would mix the offsets of the test's broker with the real ones. */
final class DatabaseGuard implements BeanPostProcessor {
    /** The databases in memory, and those that Testcontainers starts for their URL. */
    private static final List<String> TEMPORARY =
            List.of("jdbc:h2:mem:", "jdbc:hsqldb:mem:", "jdbc:derby:memory:", "jdbc:tc:");

    @Override
    public Object postProcessAfterInitialization(Object bean, String name) {
        if (bean instanceof Database database && TEMPORARY.stream().noneMatch(database.url()::startsWith)) {
            throw new IllegalStateException("The pipeline of this test would use the database " + database
                    + "; set spring.datasource.url to one in memory, or confirm a database for tests with"
                    + " @PipelineTest(externalDatabase = true)");
        }
        return bean;
    }
}
