create sequence invoice_seq increment by 50;

create table invoice (
    id bigint primary key,
    version bigint not null,
    code varchar(20),
    total numeric(12, 2) not null,
    issued timestamp with time zone,
    due date
);

create table invoice_line (
    invoice_id bigint not null references invoice (id) on delete cascade,
    article varchar(255) not null
);
