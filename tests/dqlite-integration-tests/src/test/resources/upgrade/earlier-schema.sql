create table item (id integer primary key, name text, qty int, price decimal(10,2), ratio real, active boolean, ref uuid, at datetime, due date, epoch datetime)
create table event (at datetime primary key, ref uuid unique, v int)
create table note (at datetime references event (at), ref uuid references event (ref))
create table account (id int, open boolean, starts datetime, ends datetime, check (ends > starts))
create table log (id int)
create unique index one_open on account (id) where open = 'Y'
create trigger opened after insert on account when new.open = 'Y' begin insert into log values (new.id); end
create view recent as select id, name, at from item where at >= '2026-03-01 10:30:00' and active = 'Y'
insert into event values ('2026-03-01 10:00:00', 'A0EEBC99-9C0B-4EF8-BB6D-6BB9BD380A11', 1), ('2026-03-01T11:00:00', 'a0eebc999c0b4ef8bb6d6bb9bd380a12', 2), (?[timestamp 2026-03-02 09:30:00], 'a0eebc99-9c0b-4ef8-bb6d-6bb9bd380a13', 3)
insert into account values (1, 'Y', '2026-03-01 10:00:00', null), (2, 'N', '2026-03-01T10:00:00', null)
