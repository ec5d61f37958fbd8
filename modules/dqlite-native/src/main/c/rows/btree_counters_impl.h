#ifndef DQLITE4J_BTREE_COUNTERS_IMPL_H
#define DQLITE4J_BTREE_COUNTERS_IMPL_H

/* A part of btree_pages_impl.h: merges b-trees with the rows of sqlite_sequence. */

/* All zeros is an empty one. */
struct counter_list {
	int count;
	struct counter_record {
		void *bytes;
		u32 size;
		struct counter_row row;
	} *items;
};

static int countersAdd(void *context, BtCursor *cursor, Mem *record)
{
	(void)cursor;
	struct counter_list *list = context;
	struct counter_record *items = realloc(list->items, ((size_t)list->count + 1) * sizeof *items);
	list->items = items != NULL ? items : list->items;
	/* SQLite may read a few bytes beyond a record. */
	void *bytes = items != NULL ? calloc(1, (size_t)record->n + 32) : NULL;
	if (bytes == NULL) {
		return SQLITE_NOMEM;
	}
	memcpy(bytes, record->z, (size_t)record->n);
	items[list->count++] = (struct counter_record){ bytes, (u32)record->n, rowsReadCounter(bytes, (u32)record->n) };
	return SQLITE_OK;
}

/* The caller frees the list, also after a failure. */
static int countersRead(sqlite3 *db, Pgno root, struct counter_list *list)
{
	return rowsScan(db, root, 0, countersAdd, list);
}

static void countersFree(struct counter_list *list)
{
	while (list->count > 0) {
		free(list->items[--list->count].bytes);
	}
	free(list->items);
	list->items = NULL;
}

/* Returns the counter of the same table, or NULL. Lists mostly have it in the same place. */
static const struct counter_record *countersFind(const struct counter_list *list, const struct counter_list *of, int place)
{
	const struct counter_row *wanted = &of->items[place].row;
	for (int i = 0; i < list->count; i++) {
		const struct counter_record *item = &list->items[(place + i) % list->count];
		if (item->row.length == wanted->length && memcmp(item->row.name, wanted->name, (size_t)wanted->length) == 0) {
			return item;
		}
	}
	return NULL;
}

static bool countersAreSame(const struct counter_record *first, const struct counter_record *second)
{
	return first != NULL && second != NULL ? first->row.value == second->row.value : first == second;
}

static bool countersDiffer(const struct counter_list *first, const struct counter_list *second)
{
	bool differ = first->count != second->count;
	for (int i = 0; i < first->count && !differ; i++) {
		differ = !countersAreSame(&first->items[i], countersFind(second, first, i));
	}
	return differ;
}

/* Any of them may be NULL. If both sides have set a counter, the higher value stays. */
static const struct counter_record *countersChoose(const struct counter_record *base, const struct counter_record *changed, const struct counter_record *stored)
{
	if (countersAreSame(changed, base)) {
		return stored;
	}
	return changed == NULL || stored == NULL || countersAreSame(stored, base) || changed->row.value > stored->row.value ? changed : stored;
}

static int countersAppend(sqlite3 *db, Pgno root, const struct counter_record *record)
{
	return record != NULL ? rowsAppendTo(db, root, &(BtreePayload){ .pData = record->bytes, .nData = (int)record->size }) : SQLITE_OK;
}

/* Gives a b-tree the changes between two lists. */
static int countersMerge(sqlite3 *db, const struct counter_list *base, const struct counter_list *changed, Pgno root)
{
	if (!countersDiffer(base, changed)) {
		return SQLITE_OK;
	}
	struct counter_list stored = { 0 };
	int rc = countersRead(db, root, &stored);
	rc = rc == SQLITE_OK ? sqlite3BtreeClearTable(db->aDb[0].pBt, (int)root, NULL) : rc;
	for (int i = 0; i < stored.count && rc == SQLITE_OK; i++) {
		rc = countersAppend(db, root, countersChoose(countersFind(base, &stored, i), countersFind(changed, &stored, i), &stored.items[i]));
	}
	for (int i = 0; i < changed->count && rc == SQLITE_OK; i++) {
		if (countersFind(&stored, changed, i) == NULL) {
			rc = countersAppend(db, root, countersChoose(countersFind(base, changed, i), &changed->items[i], NULL));
		}
	}
	countersFree(&stored);
	return rc;
}

#endif
