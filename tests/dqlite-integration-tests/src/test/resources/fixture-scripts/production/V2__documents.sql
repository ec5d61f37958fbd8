INSERT INTO setting VALUES ('rate', '19.90', '1.0', 123456789012345.6789);
CREATE TABLE saved_setting AS SELECT b, j FROM setting;
CREATE TABLE trimmed (doc JSONB, rest JSONB GENERATED ALWAYS AS (doc - 'secret') STORED);
INSERT INTO trimmed (doc) VALUES ('{"a": 1, "secret": 2}');
CREATE VIEW a_names AS SELECT name FROM customer WHERE name LIKE 'a%';
