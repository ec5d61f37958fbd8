-- these rows are no changes to commit
insert into dolt_ignore values ('heartbeat', 1);

create table heartbeat (
	writer uuid not null,
	number bigint not null,
	primary key (writer, number)
);
