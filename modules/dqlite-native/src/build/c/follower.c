#include "follower.h"

int follower_open(struct db *db, sqlite3 **conn)
{
	int rv = db->follower != NULL ? SQLITE_OK : db__open(db, &db->follower);
	*conn = db->follower;
	return rv;
}

void follower_close(struct db *db)
{
	sqlite3_close(db->follower);
	db->follower = NULL;
}
