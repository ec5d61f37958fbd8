create table sample (
    id serial primary key,
    flag boolean, tiny smallint, small smallint, whole integer, big bigint, huge numeric(19,0),
    single real, exact double precision, amount numeric(12,4),
    letter char(1), text varchar(100), bytes bytea, buffer blob, uuid uuid, weekday varchar(10),
    day date, time time, offset_time time with time zone, local timestamp, legacy timestamp,
    instant timestamp with time zone, instant_without_zone timestamp,
    offset_moment timestamp with time zone, zoned timestamp with time zone,
    year integer, year_month varchar(7), month_day varchar(7),
    sql_timestamp timestamp, sql_date date, sql_time time
);
create table ticket (id bigint primary key, note text);
create sequence ticket_seq start with 100;
create table token (id serial primary key);
