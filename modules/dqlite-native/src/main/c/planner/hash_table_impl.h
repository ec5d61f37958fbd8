#ifndef DQLITE4J_HASH_TABLE_IMPL_H
#define DQLITE4J_HASH_TABLE_IMPL_H

/*
 * A hash table of keys that are made of registers, for hashed_groups.h. Two keys are the same exactly if SQLite compares them as equal.
 *
 * An entry is an array of words: the registers of its owner's choice, then the key. A key begins with a scope, which keeps apart
 * the sets that share a table. Each value follows as a word with its kind and length, and its content. Entries never move or leave.
 */

#include "hash_memory.h"

enum {
	HASH_FIRST_SLOTS = 16,
	HASH_FIRST_WORDS = 96,
	HASH_LARGEST_CHUNK = 64 * 1024,
	HASH_LARGEST_TABLE = 256 * 1024 * 1024,
};

struct hash_slot {
	u64 hash;
	u64 *key; /* NULL if the slot is empty */
};

struct hash_chunk {
	struct hash_chunk *next;
	u64 words[];
};

struct hash_table {
	u64 seeds[2];
	struct hash_slot *slots;
	u32 mask; /* the number of slots, less one */
	u32 entries;
	struct hash_chunk *chunks;
	u64 *unused; /* the rest of the newest chunk */
	size_t unused_words;
	i64 size; /* in bytes, with what the owner has added for the registers of the entries */
	i64 granted;
	bool is_full; /* for good: a key that it has once refused is in the sorter or the b-tree */
	/* Most tables are small, and some are made for each row of another query. */
	struct hash_slot first_slots[HASH_FIRST_SLOTS];
	u64 first_words[HASH_FIRST_WORDS];
};

struct hash_key {
	u64 scope;
	Mem *values;
	int count;
	/* set by hashKeyPrepare */
	u64 hash;
	size_t words;
};

static const int64_t *hashMeterNothing(void)
{
	static const int64_t nothing;
	return &nothing;
}

static bool hashGrantAll(int64_t granted, int64_t wanted)
{
	UNUSED_PARAMETER2(granted, wanted);
	return true;
}

static void hashTakeBackNothing(int64_t granted)
{
	UNUSED_PARAMETER(granted);
}

static const struct hash_memory *hashMemory = &(const struct hash_memory){ hashMeterNothing, hashGrantAll, hashTakeBackNothing };

void hash_tables_ask(const struct hash_memory *memory)
{
	hashMemory = memory;
}

static inline u64 hashFold(u64 first, u64 second)
{
	const unsigned __int128 product = (unsigned __int128)first * second;
	return (u64)product ^ (u64)(product >> 64);
}

/* Both factors depend on a secret, so nobody can choose keys that collide. */
static inline u64 hashAdd(const struct hash_table *table, u64 hash, u64 word)
{
	return hashFold(hash ^ word, table->seeds[1]);
}

/* Returns the first word of a value, and the content of a number. A whole real is its integer, so -0.0 is 0. */
static inline u64 hashKindOf(const Mem *value, u64 *number)
{
	*number = 0;
	if (value->flags & MEM_Null) {
		return SQLITE_NULL;
	}
	if (value->flags & (MEM_Int | MEM_IntReal)) {
		*number = (u64)value->u.i;
		return SQLITE_INTEGER;
	}
	if (value->flags & MEM_Real) {
		const double real = value->u.r;
		if (real >= -0x1p63 && real < 0x1p63 && (double)(i64)real == real) {
			*number = (u64)(i64)real;
			return SQLITE_INTEGER;
		}
		memcpy(number, &real, sizeof real);
		return SQLITE_FLOAT;
	}
	return (u64)value->n << 8 | ((value->flags & MEM_Str) ? SQLITE_TEXT : SQLITE_BLOB);
}

static inline bool hashHasBytes(u64 kind)
{
	return (u8)kind == SQLITE_TEXT || (u8)kind == SQLITE_BLOB;
}

static inline size_t hashContentWords(u64 kind)
{
	return hashHasBytes(kind) ? ((kind >> 8) + 7) / 8 : 1;
}

static inline u64 hashAddBytes(const struct hash_table *table, u64 hash, const char *bytes, int length)
{
	u64 word;
	int at = 0;
	for (; at + 8 <= length; at += 8) {
		memcpy(&word, bytes + at, 8);
		hash = hashAdd(table, hash, word);
	}
	for (word = 0; at < length; at++) {
		word = word << 8 | (u8)bytes[at];
	}
	return hashAdd(table, hash, word);
}

/*
 * Returns SQLITE_MISMATCH if the key has a text whose collation takes other bytes for equal too. No such key is ever in a table,
 * nor one that equals it. `collations` is NULL if there are no such collations.
 */
static inline int hashKeyPrepare(const struct hash_table *table, struct hash_key *key, const KeyInfo *collations)
{
	u64 hash = hashAdd(table, table->seeds[0], key->scope);
	key->words = 1;
	for (int i = 0; i < key->count; i++) {
		Mem *value = &key->values[i];
		if ((value->flags & (MEM_Blob | MEM_Zero)) == (MEM_Blob | MEM_Zero) && sqlite3VdbeMemExpandBlob(value) != SQLITE_OK) {
			return SQLITE_NOMEM_BKPT;
		}
		u64 number;
		const u64 kind = hashKindOf(value, &number);
		if ((u8)kind == SQLITE_TEXT && collations != NULL && !sqlite3IsBinary(collations->aColl[i])) {
			return SQLITE_MISMATCH;
		}
		hash = hashAdd(table, hash, kind);
		hash = hashHasBytes(kind) ? hashAddBytes(table, hash, value->z, value->n) : hashAdd(table, hash, number);
		key->words += 1 + hashContentWords(kind);
	}
	/* Whatever the seeds are, this spreads consecutive numbers over the low bits. */
	key->hash = hashFold(hash, 0x9e3779b97f4a7c15);
	return SQLITE_OK;
}

static inline bool hashKeyEquals(const struct hash_key *key, const u64 *words)
{
	if (*words++ != key->scope) {
		return false;
	}
	for (int i = 0; i < key->count; i++) {
		const Mem *value = &key->values[i];
		u64 number;
		const u64 kind = hashKindOf(value, &number);
		if (*words++ != kind || (hashHasBytes(kind) ? value->n > 0 && memcmp(words, value->z, value->n) != 0 : *words != number)) {
			return false;
		}
		words += hashContentWords(kind);
	}
	return true;
}

static void hashKeyWrite(const struct hash_key *key, u64 *words)
{
	*words++ = key->scope;
	for (int i = 0; i < key->count; i++) {
		const Mem *value = &key->values[i];
		u64 number;
		const u64 kind = *words++ = hashKindOf(value, &number);
		if (!hashHasBytes(kind)) {
			*words = number;
		} else if (value->n > 0) {
			memcpy(words, value->z, value->n);
		}
		words += hashContentWords(kind);
	}
}

/* Leaves a table as it is before its first entry. */
static void hashTableStart(struct hash_table *table)
{
	memset(table->first_slots, 0, sizeof table->first_slots);
	table->slots = table->first_slots;
	table->mask = HASH_FIRST_SLOTS - 1;
	table->entries = 0;
	table->chunks = NULL;
	table->unused = table->first_words;
	table->unused_words = HASH_FIRST_WORDS;
	table->size = sizeof *table;
	table->granted = 0;
	table->is_full = false;
}

static void hashTableInit(struct hash_table *table)
{
	sqlite3_randomness(sizeof table->seeds, table->seeds);
	table->seeds[1] |= (u64)1 << 63 | 1;
	hashTableStart(table);
}

/* The owner has released the registers. The table can be used again. */
static void hashTableEmpty(struct hash_table *table)
{
	while (table->chunks != NULL) {
		struct hash_chunk *chunk = table->chunks;
		table->chunks = chunk->next;
		sqlite3_free(chunk);
	}
	if (table->slots != table->first_slots) {
		sqlite3_free(table->slots);
	}
	if (table->granted > 0) {
		hashMemory->take_back(table->granted);
	}
	hashTableStart(table);
}

/* Returns the words of the key in the table, or NULL. */
static inline u64 *hashTableFind(const struct hash_table *table, const struct hash_key *key)
{
	for (u32 i = key->hash & table->mask; table->slots[i].key != NULL; i = (i + 1) & table->mask) {
		if (table->slots[i].hash == key->hash && hashKeyEquals(key, table->slots[i].key)) {
			return table->slots[i].key;
		}
	}
	return NULL;
}

static inline bool hashTableNeedsSlots(const struct hash_table *table, u32 more_entries)
{
	return table->entries + more_entries > table->mask / 3 * 2;
}

static SQLITE_NOINLINE bool hashTableAsk(struct hash_table *table, i64 needed)
{
	const i64 wanted = needed + needed / 8;
	if (wanted > HASH_LARGEST_TABLE || !hashMemory->grant(table->granted, wanted)) {
		return false;
	}
	table->granted = wanted;
	return true;
}

/* Whether it may take some more entries and bytes. While its slots double, it has the old ones too. */
static inline bool hashTableHasRoom(struct hash_table *table, u32 entries, i64 bytes)
{
	const bool doubles = entries > 0 && hashTableNeedsSlots(table, entries);
	const i64 needed = table->size + bytes + (doubles ? 2 * ((i64)table->mask + 1) * (i64)sizeof *table->slots : 0);
	return needed <= table->granted || hashTableAsk(table, needed);
}

/* Whether it takes a new key. That must leave a quarter of its size, for the next chunk and for what the entries still need. */
static bool hashTableAdmits(struct hash_table *table, const struct hash_key *key)
{
	table->is_full = table->is_full || !hashTableHasRoom(table, 1, (i64)key->words * 8 + table->size / 4);
	return !table->is_full;
}

static void hashTablePlace(struct hash_table *table, struct hash_slot slot)
{
	u32 i = slot.hash & table->mask;
	while (table->slots[i].key != NULL) {
		i = (i + 1) & table->mask;
	}
	table->slots[i] = slot;
}

static bool hashTableDouble(struct hash_table *table)
{
	struct hash_slot *old = table->slots;
	const u32 count = table->mask + 1;
	struct hash_slot *slots = sqlite3MallocZero(2 * (u64)count * sizeof *slots);
	if (slots == NULL) {
		return false;
	}
	table->slots = slots;
	table->mask = 2 * count - 1;
	table->size += count * (i64)sizeof *slots;
	for (u32 i = 0; i < count; i++) {
		if (old[i].key != NULL) {
			hashTablePlace(table, old[i]);
		}
	}
	if (old != table->first_slots) {
		sqlite3_free(old);
	}
	return true;
}

static u64 *hashTableAllocate(struct hash_table *table, size_t words)
{
	assert(table->size >= (i64)sizeof *table);
	if (words > table->unused_words) {
		const size_t chunk_words = MAX(words, (size_t)MIN(table->size / 4, HASH_LARGEST_CHUNK) / 8);
		struct hash_chunk *chunk = sqlite3Malloc(sizeof *chunk + (u64)chunk_words * 8);
		if (chunk == NULL) {
			return NULL;
		}
		chunk->next = table->chunks;
		table->chunks = chunk;
		table->unused = chunk->words;
		table->unused_words = chunk_words;
		table->size += (i64)(sizeof *chunk + chunk_words * 8);
	}
	table->unused += words;
	table->unused_words -= words;
	return table->unused - words;
}

/* Adds a key that is not in the table, with room for registers before it. Returns its words, or NULL if an allocation fails. */
static u64 *hashTableInsert(struct hash_table *table, const struct hash_key *key, int registers)
{
	const size_t before = (size_t)registers * sizeof(Mem) / 8;
	assert(sizeof(Mem) % 8 == 0 && hashTableFind(table, key) == NULL);
	if (hashTableNeedsSlots(table, 1) && !hashTableDouble(table)) {
		return NULL;
	}
	u64 *words = hashTableAllocate(table, before + key->words);
	if (words == NULL) {
		return NULL;
	}
	hashKeyWrite(key, words + before);
	hashTablePlace(table, (struct hash_slot){ key->hash, words + before });
	table->entries++;
	return words + before;
}

#endif
