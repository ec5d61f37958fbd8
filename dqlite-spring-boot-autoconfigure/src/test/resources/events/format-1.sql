CREATE TABLE vc_dqlite_event (token INTEGER NOT NULL, origin INTEGER NOT NULL, type TEXT NOT NULL, payload TEXT NOT NULL);
INSERT INTO vc_dqlite_event VALUES (-4417385120941672301, 0, '', '');
INSERT INTO vc_dqlite_event VALUES (8105739264018273645, 2750193846102938475, 'event:io.github.dqlite4j.spring.boot.autoconfigure.events.Instance$Note', '{"text":"stored"}');
