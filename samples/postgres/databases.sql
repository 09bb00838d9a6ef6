CREATE DATABASE shop;
CREATE DATABASE reports;

\connect shop
CREATE TABLE customers (id bigint PRIMARY KEY, name text NOT NULL);
CREATE TABLE orders (id bigint PRIMARY KEY, customer bigint NOT NULL, cents bigint NOT NULL);
INSERT INTO customers VALUES (1, 'Ada'), (2, 'Grace');
INSERT INTO orders VALUES (1, 1, 1250), (2, 2, 990), (3, 1, 400);

\connect reports
CREATE TABLE report (id bigint PRIMARY KEY, customer text NOT NULL, cents bigint NOT NULL);
