package io.splashdam.spring;

import com.zaxxer.hikari.HikariConfigMXBean;
import com.zaxxer.hikari.HikariDataSource;
import io.splashdam.connect.jdbc.Database;
import java.util.HashMap;
import java.util.Map;
import javax.sql.DataSource;
import org.springframework.boot.jdbc.DataSourceBuilder;
import org.springframework.boot.jdbc.DataSourceUnwrapper;
import org.springframework.boot.jdbc.UnsupportedDataSourcePropertyException;
import org.springframework.jdbc.datasource.SimpleDriverDataSource;
import org.springframework.util.ClassUtils;

/**
 * Finds the address and the login of the application's {@link DataSource}. Connectors do not borrow its connections, because they keep
 * theirs for as long as they run, and change the settings of their sessions.
 */
final class ApplicationDatabase {
    private static final String REMEDY = "declare a bean of Database with Database.at(url, user, password)";

    private ApplicationDatabase() {}

    static Database of(DataSource source) {
        SimpleDriverDataSource plain = withoutPool(source);
        String url = plain.getUrl();
        if (url == null) {
            throw PipelineFailure.usage("the application's DataSource has no JDBC URL", REMEDY);
        }
        Map<String, String> properties = new HashMap<>();
        if (ClassUtils.isPresent("com.zaxxer.hikari.HikariDataSource", ApplicationDatabase.class.getClassLoader())) {
            properties.putAll(Hikari.driverProperties(source));
        }
        // A null value adds no entry.
        properties.computeIfAbsent("user", _ -> plain.getUsername());
        properties.computeIfAbsent("password", _ -> plain.getPassword());
        return new Database(url, properties, Database.at(url).timeoutMs());
    }

    private static SimpleDriverDataSource withoutPool(DataSource source) {
        try {
            return DataSourceBuilder.derivedFrom(source)
                    .type(SimpleDriverDataSource.class)
                    .build();
        } catch (UnsupportedDataSourcePropertyException e) {
            throw PipelineFailure.usage("the application's DataSource does not show its JDBC URL", REMEDY);
        }
    }

    /** Is loaded only if the application has this pool. */
    private static final class Hikari {
        static Map<String, String> driverProperties(DataSource source) {
            HikariDataSource pool =
                    DataSourceUnwrapper.unwrap(source, HikariConfigMXBean.class, HikariDataSource.class);
            if (pool == null) {
                return Map.of();
            }
            // With these settings, a table's name would mean another table to a connector than to the application.
            if (pool.getSchema() != null || pool.getCatalog() != null || pool.getConnectionInitSql() != null) {
                throw PipelineFailure.usage(
                        "connectors do not apply the schema, catalog and connection-init-sql of the application's pool",
                        "move them into the JDBC URL, or " + REMEDY);
            }
            Map<String, String> properties = new HashMap<>();
            pool.getDataSourceProperties().forEach((key, value) -> properties.put(key.toString(), value.toString()));
            return properties;
        }
    }
}
