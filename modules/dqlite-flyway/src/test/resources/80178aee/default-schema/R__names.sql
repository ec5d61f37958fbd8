create view if not exists names as select name from item;
