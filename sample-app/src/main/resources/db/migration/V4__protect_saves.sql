-- for @Version
alter table employee add column version timestamp with time zone not null default '2000-01-01 00:00:00+00';
alter table team add column version timestamp with time zone not null default '2000-01-01 00:00:00+00';

-- for the header Idempotency-Key
create table saved_request (
	id uuid primary key,
	request text not null,
	response text,
	saved_at timestamp with time zone not null
);

create index saved_request_saved_at on saved_request (saved_at);
