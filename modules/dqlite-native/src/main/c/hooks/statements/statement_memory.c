#include "statement_memory.h"

#include <stddef.h>
#include <stdlib.h>

#include "base/freed_pages.h"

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
};

static sqlite3_mem_methods system_memory;

static _Thread_local struct memory_account *current;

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
	book(account, account->used);
	struct memory_budget *budget = account->budget;
	const int64_t limit = atomic_load(&budget->limits[account->user]);
	const int64_t of_readers = atomic_load(&budget->used_by_readers);
	const int64_t together = account->user == MEMORY_OF_READER ? of_readers : atomic_load(&budget->used) - of_readers;
	if (is_over(limit, together, account->used)) {
		account->exceeded_limit = limit;
		sqlite3_interrupt(account->conn);
	}
}

/* Returns whether the allocation may be made. */
static bool charge(int64_t bytes)
{
	struct memory_account *account = current;
	if (account == NULL) {
		return true;
	}
	/* It may free what earlier statements have allocated. */
	account->used = account->used + bytes > 0 ? account->used + bytes : 0;
	bool refused = false;
	if (account->used - account->booked >= STEP) {
		check(account);
		/* Merging subqueries can double a statement again and again, in small pieces. Only a failed allocation ends that. */
		refused = account->compiles && sqlite3_is_interrupted(account->conn);
	} else if (account->booked - account->used >= STEP) {
		book(account, account->used);
	}
	if (refused || (account->exceeded_limit != 0 && bytes >= REFUSED)) {
		account->was_refused = true;
		account->used -= bytes;
		book(account, account->used);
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

/* This SQLite belongs to the library alone, so it is not in use yet. */
__attribute__((constructor)) static void count_allocations(void)
{
	sqlite3_config(SQLITE_CONFIG_GETMALLOC, &system_memory);
	sqlite3_mem_methods counting = system_memory;
	counting.xMalloc = allocate;
	counting.xRealloc = reallocate;
	counting.xFree = release;
	sqlite3_config(SQLITE_CONFIG_MALLOC, &counting);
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
	if (account->booked != 0) {
		book(account, 0);
	}
	if (account->most_booked > 0) {
		freed_pages_add((uint64_t)account->most_booked);
	}
	*account = (struct memory_account){ 0 };
}
