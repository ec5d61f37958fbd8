create schema shop;
create table item (id serial primary key, name varchar(3), total numeric(38,2), doc jsonb);
insert into shop.item (name, total) values ('too long', 19.90);
