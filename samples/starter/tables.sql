CREATE TABLE periods (network CHAR(2), starts TIMESTAMP WITH TIME ZONE, quakes INT, strongest DECIMAL(4, 2), PRIMARY KEY (network, starts));
CREATE TABLE totals (network CHAR(2) PRIMARY KEY, name VARCHAR(40), quakes INT);
