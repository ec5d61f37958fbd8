-- Written by 80178aee from the scripts in created-schema, with no setting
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
	"success" INTEGER NOT NULL
);
INSERT INTO "flyway_schema_history" VALUES (1, '1', 'item', 'SQL', 'V1__item.sql', 1949352983, 'app', '2027-01-05 19:31:14.808Z', 135, 1);
INSERT INTO "flyway_schema_history" VALUES (2, NULL, 'names', 'SQL', 'R__names.sql', 889314824, 'app', '2027-01-05 19:31:14.975Z', 68, 1);
CREATE INDEX "flyway_schema_history_s_idx" ON "flyway_schema_history" ("success");
CREATE TABLE dqlite_definition (
	kind TEXT NOT NULL,
	name TEXT NOT NULL COLLATE NOCASE,
	definition TEXT NOT NULL,
	PRIMARY KEY (kind, name)
);
INSERT INTO "dqlite_definition" VALUES ('schema', 'shop', 'CREATE SCHEMA "shop"');
CREATE INDEX "flyway_schema_history schema shop" ON "flyway_schema_history" (success) WHERE 0;
CREATE TABLE item (id INTEGER primary key AUTOINCREMENT, name varchar(3), total numeric(38,2), doc jsonb);
INSERT INTO "item" VALUES (1, 'too long', 19.9, NULL);
CREATE VIEW names as select name from item;
