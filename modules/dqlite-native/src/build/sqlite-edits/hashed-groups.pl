# GROUP BY and DISTINCT use a hash table while it has room (planner/hashed_groups.h).
#
# GROUP BY sorted every row, and DISTINCT searched a b-tree for each.
needs 'planner-edits';
change 'src/sqliteInt.h', qr/^(?=#endif \/\* SQLITEINT_H \*\/)/m, qq{#include "hashed_groups.h"\n\n};

# The table of a cursor
change 'src/vdbeInt.h', qr/^(?=  i64 seqCount; )/m, "  struct cursor_hash *pHash;  /* In front of a sorter or an ephemeral index */\n";
change 'src/vdbeaux.c', qr/^void sqlite3VdbeFreeCursorNN\(Vdbe \*p, VdbeCursor \*pCx\)\{\n\K/m, "  if( pCx->pHash ) hashClose(pCx);\n";
change 'src/vdbe.c', qr/^(?=    rc = sqlite3BtreeClearTable\(pCx->ub.pBtx, )/m, "    if( pCx->pHash ) hashForget(pCx);\n";

# After all other jumps, which thus keep their numbers: SQLite relies on which of those are odd.
change 'src/vdbe.c', qr/^(?=\/\* Opcode: Trace )/m, <<'C';
/* Opcode: HashSeen P1 P2 P3 P4 P5
**
** Jump to P2 if the hash table of index P1 has the P5 registers from P3 on.
** Otherwise add them and jump to P4, or fall through if it refuses them.
*/
/* Opcode: HashSeenInGroup P1 P2 P3 P4 P5
**
** The same for the argument P3 of aggregate number P5, in the current group
** of sorter P1.
*/
case OP_HashSeenInGroup:      /* jump */
case OP_HashSeen: {           /* jump */
  enum hash_outcome e;
  e = pOp->opcode==OP_HashSeen ? hashSeen(p->apCsr[pOp->p1], &aMem[pOp->p3], pOp->p5)
                               : hashSeenInGroup(p->apCsr[pOp->p1], &aMem[pOp->p3], pOp->p5);
  if( e==HASH_NO_MEMORY ) goto no_mem;
  if( e==HASH_FOUND ) goto jump_to_p2;
  if( e==HASH_ADDED ) pOp = &aOp[pOp->p4.i - 1];
  break;
}

/* Opcode: HashGroup P1 P2 * P4 *
**
** If the hash table of sorter P1 takes the row that P4 describes, load the
** accumulators of its group and jump to P2.
*/
case OP_HashGroup: {          /* jump */
  enum hash_outcome e;
  e = hashGroup(p->apCsr[pOp->p1], aMem, pOp->p4.ai);
  if( e==HASH_NO_MEMORY ) goto no_mem;
  if( e!=HASH_PASSED ) goto jump_to_p2;
  break;
}

/* Opcode: HashStepped P1 P2 * P4 *
**
** If HashGroup has led here, store the accumulators. Then jump to P4 if their
** group is new, and otherwise to P2.
*/
case OP_HashStepped: {        /* jump */
  enum hash_outcome e;
  e = hashStepped(p->apCsr[pOp->p1], aMem);
  if( e==HASH_FOUND ) goto jump_to_p2;
  if( e==HASH_ADDED ) pOp = &aOp[pOp->p4.i - 1];
  break;
}

/* Opcode: HashResume P1 P2 P3 * *
**
** Take the accumulators of the group whose key begins at register P3 out of
** the hash table of sorter P1. Jump to P2 if it has no such group.
*/
case OP_HashResume: {         /* jump */
  enum hash_outcome e;
  e = hashResume(p->apCsr[pOp->p1], aMem, pOp->p3);
  if( e==HASH_NO_MEMORY ) goto no_mem;
  if( e==HASH_PASSED ) goto jump_to_p2;
  break;
}

C

# DISTINCT
change 'src/select.c', qr/^(?=      sqlite3VdbeAddOp4Int\(v, OP_Found, iTab, addrRepeat, )/m,
	"      int addrSeen = hashCodeSeen(pParse, iTab, addrRepeat, pEList, regElem);\n";
change 'src/select.c', qr/^(?=      iRet = iTab;)/m, "      hashCodeAdded(pParse, addrSeen);\n";
change 'src/select.c', qr/^    if\( pF->iDistinct>=0 && pList \)\{\n\K/m, "      int addrSeen;\n";
change 'src/select.c', qr/^(?=      pF->iDistinct = codeDistinct\()/m,
	"      addrSeen = hashCodeSeenInGroup(pParse, pAggInfo, i, eDistinctType, addrNext, regDistinct);\n";
change 'src/select.c', qr/pF->iDistinct, addrNext, pList, regDistinct\);\n\K/, "      hashCodeAdded(pParse, addrSeen);\n";

# GROUP BY
change 'src/select.c', qr/^(?=      int addrSortingIdx; )/m, "      struct hashed_grouping sHashed = {0};\n";
change 'src/select.c', qr/^(?=        sqlite3VdbeAddOp3\(v, OP_MakeRecord, regBase, nCol, regRecord\);)/m,
	"        hashCodeScan(pParse, pAggInfo, &sHashed, eDist, regBase, nCol, iUseFlag);\n";
change 'src/select.c', qr/^        \K(?=sqlite3ReleaseTempRange\(pParse, regBase, nCol\);)/m, 'if( sHashed.row==0 ) ';
change 'src/select.c', "      updateAccumulator(pParse, iUseFlag, pAggInfo, eDist);\n", <<'C';
      hashCodeBeforeStep(pParse, pAggInfo, &sHashed, iAMem, iUseFlag);
      updateAccumulator(pParse, iUseFlag, pAggInfo, eDist);
      hashCodeAfterStep(pParse, pAggInfo, &sHashed);
C

# The step reads its row from registers.
change 'src/sqliteInt.h', qr/^(?=  int sortingIdxPTab; )/m, "  int iHashedRow;         /* If not 0, registers that replace the pseudo-table */\n";
change 'src/expr.c', qr/sqlite3VdbeAddOp3\(v, OP_Column, pAggInfo->sortingIdxPTab,\s+(?=pCol->iSorterColumn)/, 'hashCodeSortedColumn(pParse, pAggInfo, ';
change 'src/expr.c', qr/sqlite3VdbeAddOp3\(v, OP_Column, pAggInfo->sortingIdxPTab,\s+(?=pAggInfo->aCol)/, 'hashCodeSortedColumn(pParse, pAggInfo, ';
1;
