#ifndef DQLITE4J_STATEMENT_MEMORY_H
#define DQLITE4J_STATEMENT_MEMORY_H

/* Counts what SQLite allocates while statements run, and stops one that takes too much. */

#include <sqlite3.h>
#include <stdatomic.h>
#include <stdbool.h>
#include <stdint.h>

/* Statements of the holder of a write lock, other statements of the application, and those with a reader's token */
enum memory_user { MEMORY_OF_WRITER, MEMORY_OF_QUERY, MEMORY_OF_READER, MEMORY_USERS };

/*
 * Of the running statements of a node together. What the application takes counts against readers, but not the reverse: readers
 * are stopped first.
 */
struct memory_budget {
	atomic_int_fast64_t used;
	atomic_int_fast64_t used_by_readers;      /* a part of it */
	atomic_int_fast64_t lent;                 /* for hash tables, beside it */
	atomic_int_fast64_t limits[MEMORY_USERS]; /* 0 for none */
};

/* Of one statement */
struct memory_account {
	struct memory_budget *budget;
	enum memory_user user;
	sqlite3 *conn;
	int64_t used;
	int64_t borrowed;       /* for its hash tables */
	int64_t booked;         /* how much of the rest is in the budget */
	int64_t most_booked;
	int64_t exceeded_limit; /* the limit at which it was stopped, or 0 */
	bool was_refused;       /* whether an allocation was */
	bool compiles;          /* whether SQLite has begun to compile in the current part of the statement */
};

/* Charges the allocations of this thread to an account from now on, or to none. */
void memory_account_use(struct memory_account *account);

/* sqlite3_malloc64 for the changed pages of a transaction, which have a limit of their own */
void *memory_without_account(uint64_t size);

/* Whether the statement of a reader holds memory that the application needs. Another thread may be running it. */
bool memory_account_is_in_the_way(const struct memory_account *account, struct memory_budget *budget);

/* Empties the account of a statement that has ended. */
void memory_account_settle(struct memory_account *account);

#endif
