/* The edit held-entries */

#include "src/raft/log.h"
#include "support/tests.h"

TEST(snapshot_replaces_an_entry_that_is_committed_but_not_applied)
{
	struct raft_log *log = logInit();
	assert(log != NULL && logAppend(log, 1, RAFT_BARRIER, (struct raft_buffer){ raft_calloc(1, 8), 8 }, true, NULL) == 0);
	sm_move(log_get_entry_sm(log, 1, 1), ENTRY_COMMITTED);
	logRestore(log, 7, 2);
	assert(logLastIndex(log) == 7 && logGet(log, 1) == NULL);
	logClose(log);
}
