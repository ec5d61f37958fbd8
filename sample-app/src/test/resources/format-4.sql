-- A team in format 4 of the sample's schema, and the request that has created it. The key never expires.
insert into team (id, name, version) values (-4, 'Format 4', '2027-01-09 19:30:00.123456+00');
insert into saved_request (id, request, response, saved_at) values ('123e4567-e89b-12d3-a456-426614174000',
	'["create team",{"name":"Format 4","version":null}]',
	'{"id":-4,"name":"Format 4","version":"2027-01-09T19:30:00.123456Z"}', '2999-01-01 00:00:00+00');
