#ifndef DQLITE4J_BTREE_KEYS_IMPL_H
#define DQLITE4J_BTREE_KEYS_IMPL_H

/* A part of btree_rows_impl.h: what the b-trees of the schema are, and the keys of their rows. */

/* Of a table or an index. A table without a rowid is its primary index. */
struct watched_tree {
	struct watched_tree *next;
	Pgno root;
	const Table *table;
	bool is_appended;
	Index *index;           /* NULL for a table with rowids */
	KeyInfo *order;         /* of the index */
	UnpackedRecord *values; /* room for those of one entry */
	BtCursor *cursor;       /* while changes are put back, or NULL */
	bool is_left_out;       /* of that */
};

/* They are valid for as long as a prepared statement would be. */
struct watched_trees {
	int schema_cookie;
	int schema_generation;
	struct watched_tree *buckets[64];
};

static void rowsFreeTree(sqlite3 *db, struct watched_tree *tree)
{
	sqlite3DbFree(db, tree->values);
	sqlite3KeyInfoUnref(tree->order);
	sqlite3_free(tree);
}

static void rowsForgetTrees(sqlite3 *db)
{
	struct watched_trees *trees = db->pRowWatcher->trees;
	for (int i = 0; trees != NULL && i < ArraySize(trees->buckets); i++) {
		while (trees->buckets[i] != NULL) {
			struct watched_tree *tree = trees->buckets[i];
			trees->buckets[i] = tree->next;
			rowsFreeTree(db, tree);
		}
	}
	sqlite3_free(trees);
	db->pRowWatcher->trees = NULL;
}

/* This destructor marks a collation whose argument is a struct known_collation. */
static void rowsKeepCollation(void *collation)
{
	(void)collation;
}

int btree_rows_add_collation(sqlite3 *db, const struct known_collation *collation)
{
	return sqlite3_create_collation_v2(db, collation->name, SQLITE_UTF8, (void *)collation, collation->compare, rowsKeepCollation);
}

static const struct known_collation *rowsOwnCollation(const CollSeq *collation)
{
	return collation->xDel == rowsKeepCollation ? collation->pUser : NULL;
}

static bool rowsIsKnownCollation(const CollSeq *collation)
{
	return collation == NULL || collation->xCmp == binCollFunc || collation->xCmp == nocaseCollatingFunc || collation->xCmp == rtrimCollFunc ||
	       rowsOwnCollation(collation) != NULL;
}

static bool rowsHasKnownCollations(const struct watched_tree *tree)
{
	for (int i = 0; IsUniqueIndex(tree->index) && i < tree->index->nKeyCol; i++) {
		if (!rowsIsKnownCollation(tree->order->aColl[i])) {
			return false;
		}
	}
	return true;
}

static bool rowsDescribeIndex(sqlite3 *db, struct watched_tree *tree, Index *index)
{
	Parse parse;
	sqlite3ParseObjectInit(&parse, db);
	tree->index = index;
	tree->order = sqlite3KeyInfoOfIndex(&parse, index);
	sqlite3DbFree(db, parse.zErrMsg);
	sqlite3ParseObjectReset(&parse);
	tree->values = tree->order != NULL ? sqlite3DbMallocZero(db, ROUND8P(sizeof(UnpackedRecord)) + sizeof(Mem) * index->nColumn) : NULL;
	if (tree->values == NULL) {
		return false;
	}
	tree->values->aMem = (Mem *)((char *)tree->values + ROUND8P(sizeof(UnpackedRecord)));
	tree->values->pKeyInfo = tree->order;
	return rowsHasKnownCollations(tree);
}

/* Returns the table to which a b-tree belongs, or NULL. The index is NULL for that of its rowids. */
static const Table *rowsFindTable(sqlite3 *db, Pgno root, Index **index)
{
	for (HashElem *each = sqliteHashFirst(&db->aDb[0].pSchema->tblHash); each != NULL; each = sqliteHashNext(each)) {
		const Table *table = sqliteHashData(each);
		for (*index = table->pIndex; *index != NULL; *index = (*index)->pNext) {
			if ((*index)->tnum == root) {
				return table;
			}
		}
		if (table->tnum == root) {
			return table;
		}
	}
	return NULL;
}

const char *btree_rows_table(sqlite3 *db, uint32_t root)
{
	Index *index;
	const Table *table = rowsFindTable(db, root, &index);
	return table != NULL ? table->zName : NULL;
}

uint32_t btree_rows_root(sqlite3 *db, const char *name)
{
	const Table *table = sqlite3FindTable(db, name, "main");
	return table != NULL && IsOrdinaryTable(table) ? table->tnum : 0;
}

static bool rowsIsAppended(const struct row_watcher *watcher, const Table *table)
{
	return table->iPKey < 0 && table->pIndex == NULL && watcher->appended_table != NULL && sqlite3StrICmp(table->zName, watcher->appended_table) == 0;
}

static bool rowsDescribe(sqlite3 *db, struct watched_tree *tree)
{
	Index *index;
	const Table *table = tree->table = rowsFindTable(db, tree->root, &index);
	if (table == NULL || index != NULL) {
		return table != NULL && rowsDescribeIndex(db, tree, index);
	}
	tree->is_appended = rowsIsAppended(db->pRowWatcher, table);
	return true;
}

/* Whether the b-tree has the rows of its table themselves */
static bool rowsAreIn(const struct watched_tree *tree)
{
	return tree->index == NULL || (!HasRowid(tree->index->pTable) && IsPrimaryKeyIndex(tree->index));
}

/* Returns NULL for the table of the schema, if the equality of keys is not understood, or if memory is short. */
static struct watched_tree *rowsTree(sqlite3 *db, Pgno root)
{
	const Schema *schema = db->aDb[0].pSchema;
	struct watched_trees *trees = db->pRowWatcher->trees;
	if (trees == NULL || trees->schema_cookie != schema->schema_cookie || trees->schema_generation != schema->iGeneration) {
		rowsForgetTrees(db);
		trees = db->pRowWatcher->trees = sqlite3MallocZero(sizeof *trees);
		if (trees == NULL) {
			return NULL;
		}
		trees->schema_cookie = schema->schema_cookie;
		trees->schema_generation = schema->iGeneration;
	}
	struct watched_tree **bucket = &trees->buckets[root % ArraySize(trees->buckets)];
	for (struct watched_tree *known = *bucket; known != NULL; known = known->next) {
		if (known->root == root) {
			return known;
		}
	}
	struct watched_tree *tree = root != SCHEMA_ROOT && ENC(db) == SQLITE_UTF8 ? sqlite3MallocZero(sizeof *tree) : NULL;
	if (tree == NULL) {
		return NULL;
	}
	tree->root = root;
	if (!rowsDescribe(db, tree)) {
		rowsFreeTree(db, tree);
		return NULL;
	}
	tree->next = *bucket;
	return *bucket = tree;
}

static u64 rowsMix(u64 hash, u64 word)
{
	hash = (hash ^ word) * 0x9e3779b97f4a7c15;
	hash = (hash ^ hash >> 32) * 0xd6e8feb86659fd93;
	return hash ^ hash >> 32;
}

uint64_t btree_rows_mix(uint64_t hash, uint64_t word)
{
	return rowsMix(hash, word);
}

/* NOCASE looks at nothing behind a zero but the length. */
static u64 rowsMixBytes(u64 hash, const char *bytes, int length, bool folds)
{
	u64 word = 0;
	for (int i = 0; i < length && !(folds && bytes[i] == 0); i++) {
		word = word << 8 | (folds ? sqlite3UpperToLower[(u8)bytes[i]] : (u8)bytes[i]);
		if (i % 8 == 7) {
			hash = rowsMix(hash, word);
			word = 0;
		}
	}
	return rowsMix(rowsMix(hash, word), (u64)length);
}

static u64 rowsMixValue(u64 hash, const Mem *value, const CollSeq *collation)
{
	if ((value->flags & (MEM_Int | MEM_IntReal)) != 0) {
		return rowsMix(rowsMix(hash, SQLITE_INTEGER), (u64)value->u.i);
	}
	if ((value->flags & MEM_Real) != 0) {
		const double real = value->u.r;
		const bool is_whole = real >= -0x1p63 && real < 0x1p63 && (double)(i64)real == real;
		u64 bits;
		memcpy(&bits, &real, sizeof bits);
		return rowsMix(rowsMix(hash, is_whole ? SQLITE_INTEGER : SQLITE_FLOAT), is_whole ? (u64)(i64)real : bits);
	}
	const bool is_text = (value->flags & MEM_Str) != 0;
	const bool collates = is_text && collation != NULL;
	const struct known_collation *own = collates ? rowsOwnCollation(collation) : NULL;
	if (own != NULL && own->mix != NULL) {
		return own->mix(rowsMix(hash, SQLITE_TEXT), value->n > 0 ? value->z : "", value->n);
	}
	int length = value->n;
	while (collates && collation->xCmp == rtrimCollFunc && length > 0 && value->z[length - 1] == ' ') {
		length--;
	}
	return rowsMixBytes(rowsMix(hash, is_text ? SQLITE_TEXT : SQLITE_BLOB), value->z, length, collates && collation->xCmp == nocaseCollatingFunc);
}

static u64 rowsKeyOfRowid(const struct row_watcher *watcher, Pgno root, i64 rowid)
{
	return rowsMix(rowsMix(watcher->seed, root), (u64)rowid) | 1;
}

static u64 rowsKeyOfValues(const struct row_watcher *watcher, const struct watched_tree *tree, const Mem *values)
{
	u64 hash = rowsMix(watcher->seed, tree->root);
	for (int i = 0; i < tree->index->nKeyCol; i++) {
		if ((values[i].flags & MEM_Null) != 0) {
			return 0;
		}
		hash = rowsMixValue(hash, &values[i], tree->order->aColl[i]);
	}
	return hash | 1;
}

/* Goes through the columns of a record. One whose header is cut has none. */
struct record_reader {
	const u8 *bytes;
	u32 size;
	u32 header;
	u32 type_at;
	u64 value_at;
};

static struct record_reader rowsReadRecord(const void *record, u32 size)
{
	const u8 *bytes = record;
	u32 header;
	const u32 type_at = getVarint32(bytes, header);
	return (struct record_reader){ .bytes = bytes, .size = size, .header = header <= size ? header : 0, .type_at = type_at, .value_at = header };
}

/* The value points into the record. It is NULL if that is too short. */
static Mem rowsNextColumn(struct record_reader *reader)
{
	Mem value = { .flags = MEM_Null };
	if (reader->type_at < reader->header) {
		u32 type;
		reader->type_at += getVarint32(reader->bytes + reader->type_at, type);
		if (reader->value_at + sqlite3VdbeSerialTypeLen(type) <= reader->size) {
			sqlite3VdbeSerialGet(reader->bytes + reader->value_at, type, &value);
		}
		reader->value_at += sqlite3VdbeSerialTypeLen(type);
	}
	return value;
}

static Mem rowsColumn(const void *record, u32 size, int column)
{
	struct record_reader reader = rowsReadRecord(record, size);
	for (int i = 0; i < column; i++) {
		rowsNextColumn(&reader);
	}
	return rowsNextColumn(&reader);
}

/* The values point into the record. */
static UnpackedRecord *rowsUnpack(struct watched_tree *tree, const void *record, u32 size, int count)
{
	tree->values->nField = (u16)count;
	tree->values->eqSeen = 0;
	sqlite3VdbeRecordUnpack((int)size, record, tree->values);
	return tree->values;
}

static u64 rowsKeyOfEntry(const struct row_watcher *watcher, struct watched_tree *tree, const void *record, u32 size)
{
	return IsUniqueIndex(tree->index) ? rowsKeyOfValues(watcher, tree, rowsUnpack(tree, record, size, tree->index->nKeyCol)->aMem) : 0;
}

/* Returns the key of an entry's row, or 0 if no foreign key could use its index. */
static u64 rowsKeyOfParent(const struct row_watcher *watcher, const Index *index, const Mem *entry)
{
	if (!IsUniqueIndex(index) || !HasRowid(index->pTable) || index->pPartIdxWhere != NULL || index->aColExpr != NULL) {
		return 0;
	}
	return rowsKeyOfRowid(watcher, index->pTable->tnum, rowsColumn(entry->z, (u32)entry->n, index->nColumn - 1).u.i);
}

/* The caller releases the entry, also after a failure. */
static int rowsReadEntry(sqlite3 *db, BtCursor *cursor, Mem *entry)
{
	sqlite3VdbeMemInit(entry, db, MEM_Null);
	return sqlite3VdbeMemFromBtreeZeroOffset(cursor, sqlite3BtreePayloadSize(cursor), entry);
}

/* Finds the key of the table's row for a cursor of that table, or of one of its indexes. */
static int rowsKeyOfRowAt(sqlite3 *db, struct watched_tree *tree, struct watched_tree *table, BtCursor *cursor, uint64_t *key)
{
	if (table->index == NULL) {
		i64 rowid = tree == table ? sqlite3BtreeIntegerKey(cursor) : 0;
		const int rc = tree == table ? SQLITE_OK : sqlite3VdbeIdxRowid(db, cursor, &rowid);
		*key = rowsKeyOfRowid(db->pRowWatcher, table->root, rowid);
		return rc;
	}
	Mem entry;
	const int rc = rowsReadEntry(db, cursor, &entry);
	if (rc == SQLITE_OK) {
		for (int i = 0; i < table->index->nKeyCol; i++) {
			table->values->aMem[i] = rowsColumn(entry.z, (u32)entry.n, sqlite3TableColumnToIndex(tree->index, table->index->aiColumn[i]));
		}
		*key = rowsKeyOfValues(db->pRowWatcher, table, table->values->aMem);
	}
	sqlite3VdbeMemRelease(&entry);
	return rc;
}

/* The highest bit tells it from the root of a b-tree. */
uint64_t btree_rows_counter(const struct row_watcher *watcher, const char *table, int length)
{
	return rowsMixBytes(watcher->seed, table, length, true) | (u64)1 << 63;
}

#endif
