-- What format 5 of the versions adds to a branch whose last commit has a script that deletes orphans. Never change it.
INSERT INTO vc_alteration SELECT 9, hash, 1, 'vc_migration', 'RELABEL', 'version 2', '7', 'applied', '', replace(
	'(''V2.sql'',''PARENT'',((''orders'',((''DELETE'',''orders'',(),(),((''orders'',''orders'',''true'',''true'',(''person''),()),(''person'',''person'',''false'',''true'',(''id''),())))),())),(),(''DELETE FROM orders WHERE person NOT IN (SELECT id FROM person)''),((''orders'',''0'')))',
	'PARENT', parent), 0 FROM vc_head;
