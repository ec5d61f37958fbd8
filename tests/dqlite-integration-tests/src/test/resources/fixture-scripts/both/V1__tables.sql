CREATE COLLATION german (provider = icu, locale = 'de');
CREATE TABLE customer (
	id BIGSERIAL PRIMARY KEY,
	name VARCHAR(5) COLLATE german NOT NULL,
	mail TEXT CONSTRAINT known_domain CHECK (mail LIKE '%@example.com')
);
CREATE UNIQUE INDEX one_mail ON customer (lower(mail));
CREATE TABLE purchase (
	id INT PRIMARY KEY,
	customer BIGINT REFERENCES customer (id) ON DELETE CASCADE,
	total INT,
	pieces INT,
	note TEXT,
	details JSONB,
	CONSTRAINT cheap_pieces CHECK (total / pieces < 100)
);
CREATE TABLE audit (purchase INT, what TEXT);
CREATE TABLE setting (name TEXT PRIMARY KEY, b JSONB, j JSON, amount NUMERIC(19, 4));

CREATE FUNCTION keep() RETURNS trigger AS $$
BEGIN
	IF OLD.note LIKE 'urgent%' THEN
		RAISE EXCEPTION 'kept';
	END IF;
	RETURN OLD;
END $$ LANGUAGE plpgsql;
CREATE TRIGGER kept BEFORE DELETE ON purchase FOR EACH ROW EXECUTE FUNCTION keep();
CREATE TRIGGER urgent AFTER INSERT ON purchase WHEN new.note LIKE 'urgent%' BEGIN
	INSERT INTO audit VALUES (new.id, 'urgent');
END;
CREATE TRIGGER repriced AFTER UPDATE OF total ON purchase BEGIN
	INSERT INTO audit VALUES (new.id, 'each ' || coalesce(new.total / (new.pieces - 1), -1));
END;

CREATE VIEW turnover AS
	SELECT c.name, sum(p.total) AS total FROM customer c JOIN purchase p ON p.customer = c.id GROUP BY c.name;

INSERT INTO customer (name, mail) VALUES ('Ann', 'ann@example.com'), ('bob', 'bob@example.com');
INSERT INTO purchase VALUES (1, 1, 30, 3, 'urgent', '{"n": 9}'), (2, 1, 20, 1, 'URGENT', '{"n": 10}');
