#ifndef DQLITE4J_STATEMENT_PACE_H
#define DQLITE4J_STATEMENT_PACE_H

#include <stdbool.h>

/* In rising order */
enum program_cost {
	PROGRAM_UNKNOWN,
	PROGRAM_SIMPLE,
	PROGRAM_SEARCHES, /* a query that is simple as long as its values are small */
	PROGRAM_COSTLY,
};

/* What the runs of a prepared statement have shown */
struct statement_pace {
	enum program_cost program;
	int compilations;
	bool was_quick; /* the last time, and without being compiled again */
};

#endif
