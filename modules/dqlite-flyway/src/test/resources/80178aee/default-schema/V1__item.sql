create table item (id serial primary key, name varchar(3), total numeric(38,2), doc jsonb);
insert into shop.item (name, total) values ('too long', 19.90);
update public.item set doc = '{"a": 1}' where name like 'TOO%';
