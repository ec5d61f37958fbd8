-- The triggers that format 7 of the versions gives the table price, in its second history. Never change them.

CREATE TRIGGER vc_2_d BEFORE DELETE ON "price" BEGIN
INSERT INTO vc_d_2 (vc_old, "id", "code", "n") VALUES (1, old."id", old."code", old."n") ON CONFLICT DO UPDATE SET vc_old = vc_old; END

CREATE TRIGGER vc_2_u BEFORE UPDATE ON "price" BEGIN
INSERT INTO vc_d_2 (vc_old, "id", "code", "n") VALUES (1, old."id", old."code", old."n") ON CONFLICT DO UPDATE SET vc_old = vc_old; END

CREATE TRIGGER vc_2_v BEFORE UPDATE ON "price" WHEN new."id" IS NOT old."id" COLLATE BINARY OR new."code" IS NOT old."code" COLLATE BINARY BEGIN 
INSERT INTO vc_d_2 /* dqlite: if displaced */ (vc_old, "id", "code", "n")
	SELECT 1, t."id", t."code", t."n" FROM "price" t WHERE "id" = new."id" ON CONFLICT DO UPDATE SET vc_old = vc_old;
INSERT INTO vc_d_2 /* dqlite: if displaced */ (vc_old, "id", "code", "n")
	SELECT 1, t."id", t."code", t."n" FROM "price" t WHERE "code" = new."code" COLLATE "BINARY" ON CONFLICT DO UPDATE SET vc_old = vc_old;
INSERT INTO vc_d_2 (vc_old, "id") SELECT 0, new."id" WHERE NOT (new."id" IS old."id")
	AND NOT EXISTS (SELECT 1 FROM "price" t WHERE t."id" = new."id") ON CONFLICT DO UPDATE SET vc_old = vc_old; END

CREATE TRIGGER vc_2_b BEFORE INSERT ON "price" BEGIN /* all keys */
INSERT INTO vc_d_2 /* dqlite: if displaced */ (vc_old, "id", "code", "n")
	SELECT 1, t."id", t."code", t."n" FROM "price" t WHERE "id" = new."id" ON CONFLICT DO UPDATE SET vc_old = vc_old;
INSERT INTO vc_d_2 /* dqlite: if displaced */ (vc_old, "id", "code", "n")
	SELECT 1, t."id", t."code", t."n" FROM "price" t WHERE "code" = new."code" COLLATE "BINARY" ON CONFLICT DO UPDATE SET vc_old = vc_old; END

CREATE TRIGGER vc_2_i AFTER INSERT ON "price" BEGIN
INSERT INTO vc_d_2 (vc_old, "id") VALUES (0, new."id") ON CONFLICT DO UPDATE SET vc_old = vc_old; END
