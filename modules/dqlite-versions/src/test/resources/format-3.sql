-- What format 3 of the versions adds to a branch whose last commit has every kind of alteration. Never change it.
CREATE TABLE vc_alteration (seq INTEGER PRIMARY KEY, hash TEXT, gen INTEGER, tbl_name TEXT NOT NULL COLLATE NOCASE,
	kind TEXT NOT NULL, name TEXT NOT NULL, former TEXT NOT NULL, present TEXT NOT NULL, value TEXT, inputs TEXT NOT NULL,
	undone INTEGER NOT NULL);
INSERT INTO vc_alteration VALUES
	(1, NULL, 1, 't', 'CONVERT', 'p', 'NUMERIC(10,2)', 'BIGINT', 'p * 100', '"p" NUMERIC(10,2)', 0),
	(2, NULL, 1, 't', 'DROP', 'n', 'INT', '', '', '', 0),
	(3, NULL, 1, 't', 'ADD', 'k', '', 'INT', '5', '', 0),
	(4, NULL, 1, 't', 'RELABEL', 'm', 'ok', 'fine', '', '', 0),
	(5, NULL, 1, 'dqlite_definition', 'RELABEL', 'mood', 'ok', 'fine', '', '', 0),
	(6, NULL, 1, 't', 'RENAME', 's', 's', 'text', '', '', 0),
	(7, NULL, 1, 't', 'RENAME_TABLE', 't', 't', 'u', '', '', 0),
	(8, NULL, 1, 'd', 'DROP_TABLE', 'd', 'CREATE TABLE d (x TEXT)', '', '', '', 0);
UPDATE vc_alteration SET hash = (SELECT hash FROM vc_head);
