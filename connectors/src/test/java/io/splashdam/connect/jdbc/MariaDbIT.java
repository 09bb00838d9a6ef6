package io.splashdam.connect.jdbc;

class MariaDbIT extends MysqlContract {
    @Override
    Mysql server() throws Exception {
        return Mysql.sharedMariaDb();
    }
}
