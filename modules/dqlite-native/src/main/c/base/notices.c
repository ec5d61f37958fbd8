#include "notices.h"

#include <stdarg.h>
#include <stdio.h>

#include "src/server.h"

void notices_init(struct notices *notices)
{
	*notices = (struct notices){ .mutex = PTHREAD_MUTEX_INITIALIZER };
}

void notices_add(struct notices *notices, enum notice_level level, const char *format, ...)
{
	pthread_mutex_lock(&notices->mutex);
	if (notices->count == NOTICE_COUNT) {
		notices->dropped++;
	} else {
		unsigned last = (notices->first + notices->count++) % NOTICE_COUNT;
		notices->ring[last].level = level;
		va_list arguments;
		va_start(arguments, format);
		vsnprintf(notices->ring[last].text, NOTICE_SIZE, format, arguments);
		va_end(arguments);
	}
	pthread_mutex_unlock(&notices->mutex);
}

int dqlite_node_take_notice(dqlite_node *node, char *text, size_t size)
{
	struct notices *notices = &node->config.notices;
	enum notice_level level = NOTICE_NONE;
	pthread_mutex_lock(&notices->mutex);
	if (notices->count > 0) {
		level = notices->ring[notices->first].level;
		snprintf(text, size, "%s", notices->ring[notices->first].text);
		notices->first = (notices->first + 1) % NOTICE_COUNT;
		notices->count--;
	} else if (notices->dropped > 0) {
		level = NOTICE_WARNING;
		snprintf(text, size, "%u further messages of the engine came too quickly to be logged.", notices->dropped);
		notices->dropped = 0;
	}
	pthread_mutex_unlock(&notices->mutex);
	return (int)level;
}
