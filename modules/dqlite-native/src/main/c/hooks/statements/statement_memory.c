#include "statement_memory.h"

#include <stddef.h>
#include <stdlib.h>

#include "base/freed_pages.h"
#include "planner/hash_memory.h"

enum {
	/* An account is compared with the budget whenever it has changed by this much. */
	STEP = 256 * 1024,
	/* Statements with less than this part of the limit are never stopped: they are not the cause. */
	SMALL_PART = 64,
	/*
	 * A statement is stopped by an interrupt, which SQLite only sees between rows. So allocations of this size are also
	 * refused. They are for values, sorting and cached pages; the engine's own are smaller.
	 */
	REFUSED = 4096 + 1,
	/* A hash table gets this much without a loan. It is less than the first pages of the b-tree that it spares. */
	SMALL_HASH = 64 * 1024,
	/* On the thread of Raft there is no account to lend to, and a statement has little time. */
	HASH_WITHOUT_ACCOUNT = 1024 * 1024,
	/* All loans together are at most this part of the limit. */
	LENT_PART = 8,
};

static sqlite3_mem_methods system_memory;

static _Thread_local struct memory_account *current;

/* By this thread, with or without an account, less what it has freed */
static _Thread_local int64_t allocated;

/* What was lent for hash tables stops no statement, because each would also run without them. */
static int64_t counted(const struct memory_account *account)
{
	return account->used > account->borrowed ? account->used - account->borrowed : 0;
}

static void book(struct memory_account *account, int64_t amount)
{
	atomic_fetch_add(&account->budget->used, amount - account->booked);
	if (account->user == MEMORY_OF_READER) {
		atomic_fetch_add(&account->budget->used_by_readers, amount - account->booked);
	}
	account->booked = amount;
	account->most_booked = amount > account->most_booked ? amount : account->most_booked;
}

static bool is_over(int64_t limit, int64_t together, int64_t own)
{
	return limit > 0 && together > limit && own >= limit / SMALL_PART;
}

bool memory_account_is_in_the_way(const struct memory_account *account, struct memory_budget *budget)
{
	const int64_t used = atomic_load(&budget->used);
	return used > atomic_load(&budget->used_by_readers) &&
	       is_over(atomic_load(&budget->limits[MEMORY_OF_QUERY]), used, __atomic_load_n(&account->booked, __ATOMIC_RELAXED));
}

static void check(struct memory_account *account)
{
	book(account, counted(account));
	struct memory_budget *budget = account->budget;
	const int64_t limit = atomic_load(&budget->limits[account->user]);
	const int64_t of_readers = atomic_load(&budget->used_by_readers);
	const int64_t together = account->user == MEMORY_OF_READER ? of_readers : atomic_load(&budget->used) - of_readers;
	if (is_over(limit, together, account->booked)) {
		account->exceeded_limit = limit;
		sqlite3_interrupt(account->conn);
	}
}

/* Returns whether the allocation may be made. */
static bool charge(int64_t bytes)
{
	struct memory_account *account = current;
	allocated += bytes;
	if (account == NULL) {
		return true;
	}
	/* It may free what earlier statements have allocated. */
	account->used = account->used + bytes > 0 ? account->used + bytes : 0;
	bool refused = false;
	if (counted(account) - account->booked >= STEP) {
		check(account);
		/* Merging subqueries can double a statement again and again, in small pieces. Only a failed allocation ends that. */
		refused = account->compiles && sqlite3_is_interrupted(account->conn);
	} else if (account->booked - counted(account) >= STEP) {
		book(account, counted(account));
	}
	if (refused || (account->exceeded_limit != 0 && bytes >= REFUSED)) {
		account->was_refused = true;
		account->used -= bytes;
		allocated -= bytes;
		book(account, counted(account));
		return false;
	}
	return true;
}

static void *allocate(int size)
{
	return charge(size) ? system_memory.xMalloc(size) : NULL;
}

static void *reallocate(void *memory, int size)
{
	return charge((int64_t)size - system_memory.xSize(memory)) ? system_memory.xRealloc(memory, size) : NULL;
}

static void release(void *memory)
{
	charge(-system_memory.xSize(memory));
	system_memory.xFree(memory);
}

static const int64_t *meter(void)
{
	return &allocated;
}

static int64_t loan_for(int64_t granted)
{
	return granted > SMALL_HASH ? granted - SMALL_HASH : 0;
}

/* Nothing is lent once half of the limit is taken. So loans pass the limit only if statements grow after them. */
static bool grant_to_hash(int64_t granted, int64_t wanted)
{
	struct memory_account *account = current;
	const int64_t more = loan_for(wanted) - loan_for(granted);
	if (account == NULL || more == 0) {
		return wanted <= HASH_WITHOUT_ACCOUNT;
	}
	struct memory_budget *budget = account->budget;
	const int64_t limit = atomic_load(&budget->limits[account->user]);
	const int64_t lent = atomic_fetch_add(&budget->lent, more) + more;
	if (limit > 0 && (lent > limit / LENT_PART || atomic_load(&budget->used) > limit / 2)) {
		atomic_fetch_sub(&budget->lent, more);
		return false;
	}
	account->borrowed += more;
	return true;
}

static void repay(struct memory_account *account, int64_t amount)
{
	if (amount > 0) {
		account->borrowed -= amount;
		atomic_fetch_sub(&account->budget->lent, amount);
		freed_pages_add((uint64_t)amount);
	}
}

/* Without an account, the loan lasts until its statement is settled. */
static void take_back_from_hash(int64_t granted)
{
	if (current != NULL) {
		repay(current, loan_for(granted) < current->borrowed ? loan_for(granted) : current->borrowed);
	}
}

/* This SQLite belongs to the library alone, so it is not in use yet. */
__attribute__((constructor)) static void count_allocations(void)
{
	sqlite3_config(SQLITE_CONFIG_GETMALLOC, &system_memory);
	sqlite3_mem_methods counting = system_memory;
	counting.xMalloc = allocate;
	counting.xRealloc = reallocate;
	counting.xFree = release;
	sqlite3_config(SQLITE_CONFIG_MALLOC, &counting);
	static const struct hash_memory for_hashes = { meter, grant_to_hash, take_back_from_hash };
	hash_tables_ask(&for_hashes);
}

void memory_account_use(struct memory_account *account)
{
	/* Otherwise the memory would stay with this thread, and the next runaway would take its own on another. */
	if (current != NULL && (current->exceeded_limit != 0 || current->was_refused)) {
		freed_pages_return_all();
	}
	/* Before the commit, which would otherwise come on top of what VACUUM or a sort has freed. */
	if (current != NULL && current->most_booked > current->booked) {
		freed_pages_add((uint64_t)(current->most_booked - current->booked));
		current->most_booked = current->booked;
	}
	current = account;
}

void *memory_without_account(uint64_t size)
{
	struct memory_account *account = current;
	current = NULL;
	void *memory = sqlite3_malloc64(size);
	current = account;
	return memory;
}

void memory_account_settle(struct memory_account *account)
{
	repay(account, account->borrowed);
	if (account->booked != 0) {
		book(account, 0);
	}
	if (account->most_booked > 0) {
		freed_pages_add((uint64_t)account->most_booked);
	}
	*account = (struct memory_account){ 0 };
}
