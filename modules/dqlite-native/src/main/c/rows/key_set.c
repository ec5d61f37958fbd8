#include "key_set.h"

#include <stdlib.h>

#include "rules.h"

enum { FIRST_CAPACITY = 32 };

/* Keys are hashes, and odd. The capacity is a power of two, and never reached. */
static struct held_key *slot_for(const struct key_set *set, uint64_t key)
{
	ASSERT_LOCK_RULE(5, set->count < set->capacity);
	size_t at = key >> 1 & (set->capacity - 1);
	while (set->slots[at].key != 0 && set->slots[at].key != key) {
		at = (at + 1) & (set->capacity - 1);
	}
	return &set->slots[at];
}

struct held_key *key_set_find(const struct key_set *set, uint64_t key)
{
	struct held_key *slot = set->count > 0 ? slot_for(set, key) : NULL;
	return slot != NULL && slot->key != 0 ? slot : NULL;
}

unsigned held_key_holds(const struct held_key *held)
{
	unsigned holds = 0;
	for (int hold = 0; hold < KEY_HOLDS; hold++) {
		holds |= held->since[hold] != 0 ? HOLD(hold) : 0;
	}
	return holds;
}

void held_key_begin(struct held_key *held, unsigned holds, uint32_t place)
{
	for (int hold = 0; hold < KEY_HOLDS; hold++) {
		held->since[hold] = held->since[hold] == 0 && (holds & HOLD(hold)) != 0 ? place : held->since[hold];
	}
}

/* Keys that a rollback has released stay behind. */
static bool grow(struct key_set *set)
{
	struct key_set grown = { .capacity = FIRST_CAPACITY };
	size_t held = 0;
	for (size_t i = 0; i < set->capacity; i++) {
		held += held_key_holds(&set->slots[i]) != 0;
	}
	while (grown.capacity < 2 * held + 2) {
		grown.capacity *= 2;
	}
	grown.slots = calloc(grown.capacity, sizeof *grown.slots);
	if (grown.slots == NULL) {
		return false;
	}
	for (size_t i = 0; i < set->capacity; i++) {
		if (held_key_holds(&set->slots[i]) != 0) {
			*slot_for(&grown, set->slots[i].key) = set->slots[i];
		}
	}
	grown.count = held;
	for (size_t i = 0; IS_CHECKED_BUILD && i < set->capacity; i++) {
		CHECK_LOCK_RULE(5, set->slots[i].key == 0 || key_set_holds(&grown, set->slots[i].key) == held_key_holds(&set->slots[i]));
	}
	free(set->slots);
	*set = grown;
	return true;
}

struct held_key *key_set_add(struct key_set *set, uint64_t key)
{
	ASSERT_LOCK_RULE(5, key % 2 == 1);
	if (4 * set->count >= 3 * set->capacity && !grow(set)) {
		return NULL;
	}
	struct held_key *slot = slot_for(set, key);
	set->count += slot->key == 0;
	slot->key = key;
	return slot;
}

unsigned key_set_holds(const struct key_set *set, uint64_t key)
{
	const struct held_key *held = key_set_find(set, key);
	return held != NULL ? held_key_holds(held) : 0;
}

size_t key_set_size(const struct key_set *set)
{
	return set->capacity * sizeof *set->slots;
}

void key_set_clear(struct key_set *set)
{
	free(set->slots);
	*set = (struct key_set){ 0 };
}
