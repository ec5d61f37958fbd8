#ifndef DQLITE4J_NEAR_ROWS_IMPL_H
#define DQLITE4J_NEAR_ROWS_IMPL_H

/*
 * An index lists the rows of one value in the order of their table, so the next one is often on the same leaf.
 * A cursor that only reads then searches that leaf, and not from the root.
 */

/* Returns whether the leaf has the key or the gap for it, and leaves the cursor as moveToRoot would for a tree of only that page. */
static inline int nearRowsStayOnLeaf(BtCursor *cursor, i64 key)
{
	if (cursor->eState != CURSOR_VALID || (cursor->curFlags & (BTCF_WriteFlag | BTCF_ValidNKey)) != BTCF_ValidNKey) {
		return 0;
	}
	MemPage *leaf = cursor->pPage;
	if (!leaf->isInit || !leaf->intKeyLeaf || leaf->nCell == 0) {
		return 0;
	}
	const int ascends = key > cursor->info.nKey;
	CellInfo edge;
	leaf->xParseCell(leaf, findCell(leaf, ascends ? leaf->nCell - 1 : 0), &edge);
	if (ascends ? key > edge.nKey : key < edge.nKey) {
		return 0;
	}
	cursor->info.nSize = 0;
	cursor->curFlags &= ~(BTCF_AtLast | BTCF_ValidNKey | BTCF_ValidOvfl);
	return 1;
}

#endif
