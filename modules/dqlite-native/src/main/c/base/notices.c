#include "notices.h"

#include <stdarg.h>
#include <stdio.h>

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

enum notice_level notices_take(struct notices *notices, char *text, size_t size)
{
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
	return level;
}
