CREATE TABLE task (
	id INTEGER PRIMARY KEY AUTOINCREMENT,
	title TEXT NOT NULL UNIQUE,
	due DATE,
	created TIMESTAMP DEFAULT (strftime('%Y-%m-%d %H:%M:%f000000Z', 'now')),
	done BOOLEAN NOT NULL DEFAULT FALSE,
	price DECIMAL(10, 2),
	reference UUID,
	priority VARCHAR(10)
);
