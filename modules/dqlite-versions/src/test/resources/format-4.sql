-- What format 4 of the versions adds to a branch whose last commit has a script that fills a new column. Never change it.
INSERT INTO vc_alteration SELECT 2, hash, 1, 'vc_migration', 'RELABEL', 'version 2', '7', 'applied', '', replace(
	'(''V2.sql'',''PARENT'',((''person'',(),((''ADD'',''is_admin'','''',''BOOL'',(''false''),''''))),(''person'',((''UPDATE'',''person'',(''is_admin''),(),((''person'',''person'',''true'',''false'',(''is_admin''),((''CASE WHEN role = ''''admin'''' THEN 1 ELSE 0 END'',(''role''),(''"role" TEXT''),()),(''CASE WHEN `is_admin` IS NOT (true) THEN 1 ELSE 0 END'',(''is_admin''),(''"is_admin" BOOL''),())))))),())),((''person'',''996bcecc5ced4f35'')))',
	'PARENT', parent), 0 FROM vc_head;
