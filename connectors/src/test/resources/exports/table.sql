-- The table that each program exports. PostgreSQL, SQLite and DuckDB all accept this text.
CREATE TABLE items (
    id bigint,
    stock_count integer,
    unit_price decimal(12, 2),
    ratio double precision,
    is_active boolean,
    note text,
    sold_on date,
    opens_at time,
    created_at timestamp,
    paid_at timestamptz,
    item_uuid uuid);
INSERT INTO items VALUES
    (1, 5, 19.99, 0.1, true, 'plain', '2026-01-01', '00:46:40',
        '2026-01-01 00:46:40', '2026-01-01 00:46:40+00:00', '123e4567-e89b-12d3-a456-426614174000'),
    (9007199254740993, -2147483648, -0.50, 'Infinity', false, 'a "quote", a comma
and a second line é', '1999-12-31', '23:59:59.123456',
        '2026-07-01 12:00:00.123456', '2026-07-01 12:00:00.5+05:30', '00000000-0000-0000-0000-000000000001'),
    (3, 0, -1000.25, '-Infinity', true, '', '2026-02-28', '12:00:00',
        '2026-02-28 00:00:00', '2026-02-28 23:00:00-08:00', 'ffffffff-ffff-ffff-ffff-ffffffffffff'),
    (4, 2147483647, 100.00, 'NaN', false, 'NULL', '2024-02-29', '00:00:00',
        '1969-12-31 23:59:59.999', '1969-12-31 23:59:59.999+00:00', '123e4567-e89b-12d3-a456-426614174001'),
    (5, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL),
    (6, 1, 0.00, 1e-7, true, 't', '2026-01-01', '01:02:03',
        '2026-01-01 01:02:03', '1943-01-01 00:00:00+00:00', '123e4567-e89b-12d3-a456-426614174002');
