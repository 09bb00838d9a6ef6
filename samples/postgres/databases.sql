CREATE DATABASE shop;
CREATE DATABASE reports;

\connect shop
CREATE TABLE customers (id bigint PRIMARY KEY, name text NOT NULL);
CREATE TABLE orders (id bigint PRIMARY KEY, customer bigint NOT NULL, cents bigint NOT NULL);
INSERT INTO customers VALUES (1, 'Ada'), (2, 'Grace');
INSERT INTO orders VALUES (1, 1, 1250), (2, 2, 990), (3, 1, 400);

-- Debezium does not pass on TRUNCATE, so the report would keep the rows.
CREATE FUNCTION refuse() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN RAISE 'TRUNCATE would not reach the report; use DELETE'; END $$;
CREATE TRIGGER refuse BEFORE TRUNCATE ON customers EXECUTE FUNCTION refuse();
CREATE TRIGGER refuse BEFORE TRUNCATE ON orders EXECUTE FUNCTION refuse();

\connect reports
CREATE TABLE report (id bigint PRIMARY KEY, customer bigint NOT NULL, cents bigint NOT NULL, name text NOT NULL);
