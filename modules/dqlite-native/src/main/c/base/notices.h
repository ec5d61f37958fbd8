#ifndef DQLITE4J_NOTICES_H
#define DQLITE4J_NOTICES_H

/*
 * Messages for the log of the application, which fetches them. A callback would make the thread of Raft wait for the
 * logging system.
 */

#include <pthread.h>
#include <stddef.h>

enum notice_level { NOTICE_NONE, NOTICE_WARNING, NOTICE_ERROR, NOTICE_INFO };

enum { NOTICE_COUNT = 32, NOTICE_SIZE = 1024 };

struct notices {
	pthread_mutex_t mutex;
	struct {
		enum notice_level level;
		char text[NOTICE_SIZE];
	} ring[NOTICE_COUNT];
	unsigned first;
	unsigned count;
	unsigned dropped; /* because the ring was full */
};

void notices_init(struct notices *notices);

/* Adds a message. Any thread may call this. */
__attribute__((format(printf, 3, 4))) void notices_add(struct notices *notices, enum notice_level level,
							const char *format, ...);

/* Removes the oldest message, and returns its level, or NOTICE_NONE. */
enum notice_level notices_take(struct notices *notices, char *text, size_t size);

#endif
