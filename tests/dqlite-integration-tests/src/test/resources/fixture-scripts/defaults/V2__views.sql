-- strict refuses these two
CREATE VIEW mixed_sets AS SELECT id FROM customer UNION SELECT id FROM purchase INTERSECT SELECT pieces FROM purchase;
CREATE VIEW by_details AS SELECT id FROM purchase ORDER BY details;

-- with strict, these two fail on their data
CREATE VIEW piece_price AS SELECT id, total / pieces AS price FROM purchase;
CREATE VIEW first_purchase AS
	SELECT c.id, (SELECT p.total FROM purchase p WHERE p.customer = c.id ORDER BY p.id) AS total FROM customer c;

-- with strict, these give other rows
CREATE VIEW a_names AS SELECT name FROM customer WHERE name LIKE 'a%';
CREATE VIEW a_name_count AS SELECT count(*) AS n FROM a_names;
CREATE VIEW first_note AS SELECT id FROM purchase ORDER BY note LIMIT 1;
