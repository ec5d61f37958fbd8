-- Written by 80178aee from the scripts in default-schema, with defaultSchema=shop
CREATE TABLE dqlite_definition (
	kind TEXT NOT NULL,
	name TEXT NOT NULL COLLATE NOCASE,
	definition TEXT NOT NULL,
	PRIMARY KEY (kind, name)
);
INSERT INTO "dqlite_definition" VALUES ('schema', 'shop', 'CREATE SCHEMA "shop"');
INSERT INTO "dqlite_definition" VALUES ('schema of table', 'flyway_schema_history', 'shop');
INSERT INTO "dqlite_definition" VALUES ('schema of table', 'item', 'shop');
INSERT INTO "dqlite_definition" VALUES ('schema of table', 'names', 'shop');
CREATE TABLE "flyway_schema_history" (
	"installed_rank" INTEGER NOT NULL PRIMARY KEY,
	"version" VARCHAR(50),
	"description" VARCHAR(200) NOT NULL,
	"type" VARCHAR(20) NOT NULL,
	"script" VARCHAR(1000) NOT NULL,
	"checksum" INTEGER,
	"installed_by" VARCHAR(100) NOT NULL,
	"installed_on" TEXT NOT NULL DEFAULT (strftime('%Y-%m-%d %H:%M:%fZ', 'now')),
	"execution_time" INTEGER NOT NULL,
	"success" INTEGER CONSTRAINT "schema shop" NOT NULL
);
INSERT INTO "flyway_schema_history" VALUES (1, '1', 'item', 'SQL', 'V1__item.sql', -1726343028, 'app', '2027-01-05 19:31:13.642Z', 173, 1);
INSERT INTO "flyway_schema_history" VALUES (2, NULL, 'names', 'SQL', 'R__names.sql', 889314824, 'app', '2027-01-05 19:31:13.908Z', 115, 1);
CREATE INDEX "flyway_schema_history_s_idx" ON "flyway_schema_history" ("success");
CREATE TABLE item (id INTEGER primary key AUTOINCREMENT, name varchar(3), total numeric(38,2), doc jsonb);
INSERT INTO "item" VALUES (1, 'too long', 19.9, '{"a": 1}');
CREATE VIEW names as select name from item;
