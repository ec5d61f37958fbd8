#ifndef DQLITE4J_LOG_FILES_H
#define DQLITE4J_LOG_FILES_H

/* Keeps the change from one file of Raft's log to the next out of the way of commits. */

#include <linux/aio_abi.h>
#include <stddef.h>

/* Takes the context for writing that the process has kept. Returns 0 if there is none. */
aio_context_t log_file_take_context(void);

/* Keeps a context that is no longer used, and destroys the one that was kept before. */
void log_file_keep_context(aio_context_t context);

/* Fills a new file with zeros. The counter is its number since the node started. Returns a code of Raft. */
int log_file_fill(int fd, size_t size, unsigned long long counter, char *error);

#endif
