update invoice set paid = true;
insert into invoice (id, version, code, total) values (-2, 0, 'old', 0);
