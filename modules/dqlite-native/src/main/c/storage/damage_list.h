#ifndef DQLITE4J_DAMAGE_LIST_H
#define DQLITE4J_DAMAGE_LIST_H

/* References whose slots could not be read. A full list forgets others for a new one, and the next read notes these again. */

#include "slot_cache.h"

enum { MOST_DAMAGED = 1024 };

struct damage {
	slot_ref ref;
	int error; /* an errno: EBADMSG for a wrong checksum, and ESTALE if the slot has an older version of the page */
};

struct damage_list {
	unsigned count;
	unsigned additions;
	struct damage items[MOST_DAMAGED];
};

/* Returns NULL if the list does not have it. */
const struct damage *damage_list_find(const struct damage_list *list, slot_ref ref);

void damage_list_add(struct damage_list *list, struct damage damage);
void damage_list_remove(struct damage_list *list, slot_ref ref);

/* Removes all references to a slot. */
void damage_list_remove_slot(struct damage_list *list, uint32_t slot);

#endif
