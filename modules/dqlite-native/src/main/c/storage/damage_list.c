#include "damage_list.h"

#include <stddef.h>

const struct damage *damage_list_find(const struct damage_list *list, slot_ref ref)
{
	for (unsigned i = 0; i < list->count; i++) {
		if (list->items[i].ref == ref) {
			return &list->items[i];
		}
	}
	return NULL;
}

void damage_list_add(struct damage_list *list, struct damage damage)
{
	if (damage_list_find(list, damage.ref) == NULL) {
		list->items[list->count < MOST_DAMAGED ? list->count++ : list->additions % MOST_DAMAGED] = damage;
		list->additions++;
	}
}

void damage_list_remove(struct damage_list *list, slot_ref ref)
{
	const struct damage *found = damage_list_find(list, ref);
	if (found != NULL) {
		list->items[found - list->items] = list->items[--list->count];
	}
}

void damage_list_remove_slot(struct damage_list *list, uint32_t slot)
{
	for (unsigned i = list->count; i-- > 0;) {
		if (slot_of(list->items[i].ref) == slot) {
			list->items[i] = list->items[--list->count];
		}
	}
}
