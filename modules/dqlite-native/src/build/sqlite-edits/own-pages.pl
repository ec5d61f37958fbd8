# A connection with a watcher can write without the write lock, on pages of its own, which its commit grafts (rows/btree_pages.h).
#
# Before, a large transaction or a definition kept all other writers out for as long as it worked.
needs 'watched-rows';
change 'src/sqliteInt.h', qr/^(?=#endif \/\* SQLITEINT_H \*\/)/m, <<'C';
/* The hooks of btree_pages_impl.h */
static int pagesAreOwn(sqlite3*);
static int pagesLackLock(const Pager*);
static int pagesRead(PgHdr*);
static int pagesSpill(PgHdr*, int);
static Pgno pagesRoot(const Btree*, Pgno);
static i64 pagesCount(const Btree*, i64);
static u32 pagesFreeInSnapshot(const Btree*);
static void pagesRollBackTo(Btree*, int);
static void pagesRollBackSealed(sqlite3*);
static int pagesCommit(sqlite3*);

C

# Where the pages come from and go. The WAL is only read, so a savepoint has nothing to undo there.
change 'src/pager.c', qr/if\( !rowsArePrivate\(pPager->pWatched\)\K(?= \) rc = sqlite3WalBeginWriteTransaction)/, ' && !pagesAreOwn(pPager->pWatched)';
change 'src/pager.c', qr/^static int readDbPage\(PgHdr \*pPg\)\{\n.*\n.*\n\K/m,
	"  int rcOwn = pPager->pWatched ? pagesRead(pPg) : SQLITE_NOTFOUND;\n  if( rcOwn!=SQLITE_NOTFOUND ) return rcOwn;\n";
change 'src/pager.c', qr/(?=  if\( pList->pgno==1 \) pager_write_changecounter\(pList\);\n  rc = sqlite3WalFrames)/,
	"  if( pagesLackLock(pPager) ) return pagesSpill(pList, isCommit);\n";
change 'src/pager.c', qr/    if\( pagerUseWal\(pPager\)\K(?= \)\{\n      rc = sqlite3WalSavepointUndo)/, ' && !pagesLackLock(pPager)';

# The end of the transaction
change 'src/btree.c', qr/(?=      rc = sqlite3PagerSavepoint\(pBt->pPager, op, iSavepoint\);)/, "      if( op==SAVEPOINT_ROLLBACK ) pagesRollBackTo(p, iSavepoint);\n";
change 'src/btree.c', qr/(?=    rc2 = sqlite3PagerRollback\(pBt->pPager\);)/, "    pagesRollBackTo(p, -1);\n";
change 'src/main.c', qr/(?=  sqlite3VtabRollback\(db\);\n  sqlite3EndBenignMalloc)/, "  pagesRollBackSealed(db);\n";
change 'src/vdbeaux.c', qr/^  \K(?=rc = sqlite3VtabSync\(db, p\);)/m, "if( (rc = pagesCommit(db))!=SQLITE_OK ) return rc;\n  ";

# Its counters are a copy.
change 'src/btree.c', qr/^(?=  pCur->pgnoRoot = iTable;)/m, "  iTable = pagesRoot(p, iTable);\n";
change 'src/btree.c', qr/^(?=  rc = saveAllCursors\(pBt, \(Pgno\)iTable, 0\);)/m, "  iTable = (int)pagesRoot(p, (Pgno)iTable);\n";

# No log can undo a statement that is refused halfway. One of a virtual table would call that table again.
change 'src/vdbe.c', qr/    if\( \Kp->usesStmtJournal(?=\n     && pOp->p2)/, '(p->usesStmtJournal || (db->nVdbeExec==1 && pagesAreOwn(db)))';

# What tells about the pages of the whole database
change 'src/vdbe.c', qr/  pOut->u\.i = \Ksqlite3BtreeLastPage\(db->aDb\[pOp->p1\]\.pBt\)/, 'pagesCount(db->aDb[pOp->p1].pBt, sqlite3BtreeLastPage(db->aDb[pOp->p1].pBt))';
change 'src/vdbe.c', qr/  sqlite3BtreeGetMeta\(db->aDb\[iDb\]\.pBt, iCookie, .*\n\K/,
	"  if( iCookie==BTREE_FREE_PAGE_COUNT ) iMeta += (int)pagesFreeInSnapshot(db->aDb[iDb].pBt);\n";
change 'src/btree.c', qr/  if\( !bPartial\K(?= \)\{\n    for\(i=1; i<=sCheck\.nCkPage)/, ' && !pagesAreOwn(db)';
1;
