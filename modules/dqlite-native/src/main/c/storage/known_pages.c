#include "known_pages.h"

#include <stdlib.h>
#include <string.h>
#include <xxhash.h>

#include "base/shortage.h"
#include "slot_cache.h"

enum { MOST_PLACES = 1 << 16 };

/* Neighbours in a database are neighbours in the table, so one that fits into it has no collisions of its own. */
static uint64_t key_of(const char *database, uint32_t number)
{
	return XXH64(database, strlen(database), 0) + number;
}

const struct known_page *known_pages_find(const struct known_pages *known, const char *database, uint32_t number)
{
	const uint64_t key = key_of(database, number);
	const struct known_page *place = known->places != NULL ? &known->places[key % known->size] : NULL;
	return place != NULL && place->key == key ? place : NULL;
}

struct known_page *known_pages_add(struct known_pages *known, const char *database, uint32_t number, uint64_t cache_bytes)
{
	if (known->places == NULL) {
		known->size = cache_bytes / SLOT_SIZE < MOST_PLACES ? cache_bytes / SLOT_SIZE + 1 : MOST_PLACES;
		known->places = awaited_calloc(known->size * sizeof *known->places);
	}
	const uint64_t key = key_of(database, number);
	struct known_page *place = &known->places[key % known->size];
	if (place->key != key) {
		*place = (struct known_page){ .key = key };
	}
	return place;
}

void known_pages_forget(struct known_pages *known)
{
	free(known->places);
	known->places = NULL;
}
