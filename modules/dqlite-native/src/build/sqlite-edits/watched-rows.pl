# A connection can have a watcher, which learns what it does to the rows and keys of its database (rows/btree_rows.h).
#
# Without a watcher, programs are the same as before, and each hook is the test of a pointer.
change 'src/sqliteInt.h', qr/^(?=  void \*pCommitArg; )/m, "  struct row_watcher *pRowWatcher;  /* or NULL */\n";
change 'src/sqliteInt.h', qr/^(?=#endif \/\* SQLITEINT_H \*\/)/m, <<'C';
/* The hooks of btree_rows_impl.h */
static int rowsInsert(Vdbe*, const VdbeOp*, BtCursor*, const BtreePayload*, int, int);
static int rowsDelete(Vdbe*, BtCursor*, u8);
static int rowsWritePage(sqlite3*);
static int rowsWriteOtherwise(sqlite3*);
static int rowsMeet(sqlite3*, BtCursor*);
static int rowsUseKey(sqlite3*, const VdbeOp*, Mem*);
static void rowsRewrite(sqlite3*, int);
static int rowsEndWrites(sqlite3*, int);
static i64 rowsNewRowid(sqlite3*, BtCursor*, i64);
static void rowsRollBackTo(Btree*, int);
static int rowsAvoidShortcuts(sqlite3*);
static int rowsBeginProgram(const Vdbe*);
static int rowsArePrivate(const sqlite3*);
static void rowsCodeRewrite(Parse*, const Table*, int);
static void rowsSetOldRow(Parse*, int);
static void rowsCodeKeptKey(Parse*, FKey*, const int*, int);
static void rowsCodeParent(Parse*, FKey*, Table*, Index*, int, int, int);
static void rowsCodeParentRow(Parse*, Table*, int, int, int, int, int);
static void rowsCodeLock(Parse*, Table*, int);
static void rowsCodeChild(Parse*, Table*, int);
static void rowsCodeMeet(Parse*, Table*, int);

C

# Rows and entries of indexes
change 'src/vdbe.c', qr/  x\.pKey = 0;\n.*\n?  rc = \Ksqlite3BtreeInsert\(/, 'rowsInsert(p, pOp, ';
change 'src/vdbe.c', qr/  x\.nMem = \(u16\)pOp->p4\.i;\n  rc = \Ksqlite3BtreeInsert\(/, 'rowsInsert(p, pOp, ';
change 'src/vdbe.c', 'sqlite3BtreeDelete(pC->uc.pCursor, ', 'rowsDelete(p, pC->uc.pCursor, ';
change 'src/vdbe.c', 'sqlite3BtreeDelete(pCrsr, ', 'rowsDelete(p, pCrsr, ';
change 'src/vdbe.c', qr/^ +v\+\+; +\/\* IMP: R-29538-34987 \*\/\n +\}\n +\}\n\K/m,
	"      if( db->pRowWatcher && !pC->useRandomRowid ) v = rowsNewRowid(db, pC->uc.pCursor, v);\n";
change 'src/btree.c', qr/(?=      rc = sqlite3PagerSavepoint\(pBt->pPager, op, iSavepoint\);)/,
	"      if( p->db->pRowWatcher && op==SAVEPOINT_ROLLBACK ) rowsRollBackTo(p, iSavepoint);\n";

# Any other write. A virtual table may keep its changes in memory until the commit.
change 'src/pager.c', qr/^(?=  void \(\*xReiniter\))/m, "  sqlite3 *pWatched;          /* The connection, if it has a row watcher */\n";
change 'src/pager.c', qr/^int sqlite3PagerWrite\(PgHdr \*pPg\)\{\n.*\n\K/m,
	"  int rcWatcher = pPager->pWatched ? rowsWritePage(pPager->pWatched) : SQLITE_OK;\n  if( rcWatcher ) return rcWatcher;\n";
change 'src/vdbe.c', qr/(?=  rc = sqlite3VtabBegin\(db, pVTab\);)/, "  if( (rc = rowsWriteOtherwise(db))!=SQLITE_OK ) goto abort_due_to_error;\n";
change 'src/delete.c', qr/   && pWhere==0\n\K(?=   && !bComplex)/, "   && !rowsAvoidShortcuts(db)\n";
change 'src/insert.c', qr/(?=  if\( pParse->pWith \|\| pSelect->pWith \)\{)/, "  if( rowsAvoidShortcuts(db) ) return 0;\n";

# The tables of a program
change 'src/vdbe.c', qr/    p->changeCntOn = 0;\n  \}\n\K(?=  if\( rc \) goto abort_due_to_error;)/,
	"  if( db->pRowWatcher && rc==SQLITE_OK && pOp->p1==0 ) rc = rowsBeginProgram(p);\n";

# Pages that are changed for one query. Without the write lock of the WAL, a rollback leaves that alone too.
change 'src/pager.c', qr/      \K(?=rc = sqlite3WalBeginWriteTransaction\()/, 'if( !rowsArePrivate(pPager->pWatched) ) ';
change 'src/pager.c', qr/(?=  testcase\( pPager->doNotSpill & SPILLFLAG_ROLLBACK \);)/, "  if( rowsArePrivate(pPager->pWatched) ) return SQLITE_OK;\n";
change 'src/wal.c', qr/  if\( \KALWAYS\(pWal->writeLock\)/, 'pWal->writeLock';

# A unique key that exists already. Only checks of constraints, and rows that are about to change, are sought with a writing cursor.
change 'src/vdbe.c', qr/(?=    if\( pOp->opcode==OP_IfNoHope \)\{)/,
	"    if( db->pRowWatcher && pOp->opcode==OP_NoConflict && (rc = rowsMeet(db, pC->uc.pCursor)) ) goto abort_due_to_error;\n";
change 'src/vdbe.c', qr/  pC->seekResult = res;\n\K(?=  if\( res!=0 \)\{\n    assert\( rc==SQLITE_OK \);\n    if\( pOp->p2==0 \))/,
	"  if( db->pRowWatcher && rc==SQLITE_OK && res==0 && pOp->opcode==OP_NotExists ) rc = rowsMeet(db, pCrsr);\n";

# The rows that foreign keys and upserts rely on
change 'src/vdbe.c', qr/^(?=#ifndef SQLITE_OMIT_FOREIGN_KEY\n\/\* Opcode: FkCounter )/m, <<'C';
/* Opcode: RowKey P1 P2 P3 * *
**
** Report the key in the registers from P3 on, of the b-tree with the root P2, to the row watcher. P1 is a row_action.
*/
case OP_RowKey: {
  if( (rc = rowsUseKey(db, pOp, &aMem[pOp->p3]))!=SQLITE_OK ) goto abort_due_to_error;
  break;
}

/* Opcode: RowRewrite P1 * * * *
**
** Tell the row watcher that an UPDATE begins to replace a row and its keys if P1 is true, or else that it has done so.
*/
case OP_RowRewrite: {
  rowsRewrite(db, pOp->p1);
  break;
}

C
change 'src/update.c', qr/(?=    \/\* Delete the index entries associated with the current record)/, "    rowsCodeRewrite(pParse, pTab, 1);\n";
change 'src/update.c', qr/(?=    \/\* Do any ON CASCADE, SET NULL or SET DEFAULT operations)/, "    rowsCodeRewrite(pParse, pTab, 0);\n";
change 'src/update.c', 'sqlite3FkCheck(pParse, pTab, 0, regNewRowid, aXRef, chngKey);',
	"rowsSetOldRow(pParse, regOldRowid);\n      sqlite3FkCheck(pParse, pTab, 0, regNewRowid, aXRef, chngKey);\n      rowsSetOldRow(pParse, 0);";
change 'src/fkey.c', qr/  if\( isIgnore==0 \)\{\n\K(?=    if\( pIdx==0 \))/, "    rowsCodeKeptKey(pParse, pFKey, aiCol, regData);\n";
my $parent = 'rowsCodeParent(pParse, pFKey, pTab, pIdx, regTemp, nIncr';
change 'src/fkey.c', qr/(?=      sqlite3OpenTable\(pParse, iCur, iDb, pTab, OP_OpenRead\);)/, "      $parent, 0);\n";
change 'src/fkey.c', qr/(?=      sqlite3VdbeJumpHere\(v, iMustBeInt\);)/, "      $parent, 1);\n";
change 'src/fkey.c', qr/(?=      sqlite3VdbeAddOp4Int\(v, OP_Found, iCur, iOk, regTemp, nCol\);)/,
	"      $parent, 0);\n      rowsCodeParentRow(pParse, pTab, iCur, regTemp, nCol, nIncr, iOk);\n";
change 'src/fkey.c', qr/(?=      sqlite3ReleaseTempRange\(pParse, regTemp, nCol\);)/, "      $parent, 1);\n";
change 'src/fkey.c', qr/    pWInfo = sqlite3WhereBegin\(.*\n\K/, "    if( pWInfo && nIncr>0 ) rowsCodeChild(pParse, pFKey->pFrom, pSrc->a[0].iCursor);\n";
change 'src/upsert.c', qr/(?=  \/\* pUpsert does not own pTop->pUpsertSrc)/, "  rowsCodeLock(pParse, pTab, iDataCur);\n";

# A row that is about to change, before an expression, a constraint or a trigger can fail on its old values
change 'src/update.c', qr/(?=  \/\* If the rowid value will change, set register regNewRowid)/, "  rowsCodeMeet(pParse, pTab, iDataCur);\n";
change 'src/delete.c', qr/(?=    \/\* Invoke BEFORE DELETE trigger programs)/, "    rowsCodeMeet(pParse, pTab, iDataCur);\n";

# The watcher may refuse a statement at the end of its writes, which for RETURNING is before the first row. It can undo those in the main
# database by itself, so only a statement that writes elsewhere needs a journal for that.
change 'src/vdbe.c', qr/^case OP_FkCheck: \{\n\K/m, "  if( db->pRowWatcher && (rc = rowsEndWrites(db, rc))!=SQLITE_OK ) goto abort_due_to_error;\n";
change 'src/vdbeaux.c', qr/^  closeAllCursors\(p\);\n\K(?=  checkActiveVdbeCnt)/m, <<'C';
  if( db->pRowWatcher && !p->readOnly && (rc = rowsEndWrites(db, p->rc))!=p->rc ){
    p->rc = rc;
    p->errorAction = OE_Abort;
  }
C
change 'src/vdbeaux.c', '(u8)(pParse->isMultiWrite && pParse->mayAbort)',
	'(u8)((pParse->isMultiWrite && pParse->mayAbort) || (db->pRowWatcher && pParse->writeMask>1))';
1;
