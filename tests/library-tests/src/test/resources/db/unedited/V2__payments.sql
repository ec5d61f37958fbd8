alter table invoice add column paid boolean default false not null;
alter table invoice alter column code set not null;
alter table invoice add constraint invoice_code unique (code);
create index invoice_issued on invoice (issued);
