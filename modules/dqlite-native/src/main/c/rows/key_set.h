#ifndef DQLITE4J_KEY_SET_H
#define DQLITE4J_KEY_SET_H

/* The keys that a transaction holds. Each hold knows the place in the log where it began, so that a rollback can end it. */

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

enum key_hold {
	KEY_WRITTEN, /* or kept for a write */
	KEY_GONE,    /* or claimed as if it were. A rollback to a savepoint may return there, so a later insert does not end this */
	KEY_NEEDED,  /* by a child */
	KEY_SHARED,
	KEY_CLAIMED,
	KEY_HOLDS
};

/* A set of holds has these bits. */
#define HOLD(hold) (1u << (hold))

struct held_key {
	uint64_t key;
	uint32_t since[KEY_HOLDS]; /* the end of the change in the log, or 0 */
};

/* All zeros is an empty one. */
struct key_set {
	struct held_key *slots;
	size_t capacity;
	size_t count;
};

/* Returns NULL if the set lacks the key. */
struct held_key *key_set_find(const struct key_set *set, uint64_t key);

/* Returns the key's entry, which is valid until the next call, or NULL if memory is short. */
struct held_key *key_set_add(struct key_set *set, uint64_t key);

/* These return the set of holds on a key. */
unsigned held_key_holds(const struct held_key *held);
unsigned key_set_holds(const struct key_set *set, uint64_t key);

/* Begins those of some holds that it lacks. */
void held_key_begin(struct held_key *held, unsigned holds, uint32_t place);

size_t key_set_size(const struct key_set *set);
void key_set_clear(struct key_set *set);

#endif
