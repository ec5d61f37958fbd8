#ifndef DQLITE4J_STATEMENT_PACE_H
#define DQLITE4J_STATEMENT_PACE_H

#include <stdbool.h>

/* What the runs of a prepared statement have shown */
struct statement_pace {
	enum { PROGRAM_UNKNOWN, PROGRAM_SIMPLE, PROGRAM_COSTLY } program;
	int compilations;
	bool was_quick; /* the last time, and without being compiled again */
};

#endif
