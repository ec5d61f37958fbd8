#include "read_pause.h"

#include "../gateway.h"
#include "../vfs.h"

enum {
	/* A pause that was too short is followed by one that is twice as long. */
	SHORTEST_MILLISECONDS = 150,
	LONGEST_MILLISECONDS = 1200,
	/* There is a pause whenever the log has grown by this part of reader-backlog. */
	PART = 4,
};

void read_pause_note(struct db *db, uint64_t log_size, uint64_t read_age)
{
	db->read_pause.log_size = log_size;
	if (read_age > db->read_pause.oldest_read) {
		db->read_pause.oldest_read = read_age;
	}
}

static void merge_log(struct db *db)
{
	sqlite3 *conn;
	if (db__open(db, &conn) == SQLITE_OK) {
		VfsCheckpoint(conn);
		sqlite3_close(conn);
	}
}

void read_pause_decide(struct db *db, uint64_t now)
{
	struct read_pause *pause = &db->read_pause;
	const uint64_t step = db->config->limits.reader_backlog / PART;
	const uint64_t oldest_read = pause->oldest_read;
	pause->oldest_read = 0;
	if (db->leaders == 0 || pause->log_size < pause->at_log_size) {
		*pause = (struct read_pause){ 0 };
	} else if (now < pause->until) {
		if (oldest_read == 0 && db->active_leader == NULL) {
			merge_log(db);
		}
	} else if (step > 0 && pause->log_size > pause->at_log_size + step && oldest_read > 0 &&
		   oldest_read < LONGEST_MILLISECONDS) {
		const uint64_t twice = pause->length > 0 ? 2 * pause->length : SHORTEST_MILLISECONDS;
		pause->length = twice < LONGEST_MILLISECONDS ? twice : LONGEST_MILLISECONDS;
		pause->until = now + pause->length;
		pause->at_log_size = pause->log_size;
	}
}

uint64_t read_pause_left(const struct exec *read)
{
	const struct gateway *g = read->data;
	const struct db *db = read->leader->db;
	const uint64_t now = client_now(g);
	const bool begins_read = !g->client.has_locks && sqlite3_column_count(read->stmt) > 0 && db->active_leader != read->leader;
	return now < db->read_pause.until && begins_read ? db->read_pause.until - now : 0;
}
