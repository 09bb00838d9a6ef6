CREATE TABLE periods (network TEXT, starts TEXT, quakes INT, strongest REAL, PRIMARY KEY (network, starts));
CREATE TABLE totals (network TEXT PRIMARY KEY, name TEXT, quakes INT);
