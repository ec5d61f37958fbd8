-- only the rules of SQLite let these two pass their checks
INSERT INTO customer (name, mail) VALUES ('Cy', 'CY@EXAMPLE.COM');
INSERT INTO purchase VALUES (3, 2, 500, 0, NULL, '[1]');

INSERT INTO setting VALUES ('rate', '19.9', '1.5', 12.5);

-- SettingsWriter binds the values that strict refuses
CREATE TABLE loose (
	code TEXT PRIMARY KEY,
	an_int INT,
	a_smallint SMALLINT,
	a_decimal NUMERIC(4, 2),
	a_text VARCHAR(3),
	a_boolean BOOLEAN,
	a_date DATE,
	a_timestamp TIMESTAMP,
	a_uuid UUID,
	a_json JSONB
);
CREATE INDEX loose_date ON loose (a_date);
CREATE VIEW doubled AS SELECT code, an_int * 2 AS twice FROM loose;
INSERT INTO loose VALUES ('valid', 1, 2, 3.25, 'abc', true, '2024-02-29', '2024-02-29 14:30:00',
	'123e4567-e89b-12d3-a456-426614174000', '{"a": 1}');
