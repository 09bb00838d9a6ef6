package io.splashdam.connect.jdbc;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;

@Tag("soak")
class MysqlIT extends MysqlContract {
    private static Mysql server;

    @BeforeAll
    static void start() throws Exception {
        server = Mysql.startMysql();
    }

    @AfterAll
    static void stop() {
        if (server != null) {
            server.close();
        }
    }

    @Override
    Mysql server() {
        return server;
    }
}
