# A connection can have a tracer, which marks the rows that it changes, and notices when it reads those of a pending commit (rows/btree_traces.h).
#
# While no commit is pending, each hook of a read is the test of a pointer.
needs 'watched-rows';
change 'src/sqliteInt.h', qr/^(?=  void \*pCommitArg; )/m,
	"  struct tracer *pTracer;           /* or NULL */\n  const struct trace *pPendingTraces;  /* that its statement sees, or NULL */\n";
change 'src/sqliteInt.h', qr/^(?=#endif \/\* SQLITEINT_H \*\/)/m, <<'C';
/* The hooks of btree_traces_impl.h */
#define OPFLAG_UNSEEN 0x100    /* OP_Column, OP_Function: only the updated row gets the value */
struct VdbeCursor;
static void traceWritePage(sqlite3*);
static void traceUndo(Btree*);
static int traceClearTree(Btree*, int, i64*);
static void traceReadAll(sqlite3*);
static void traceReadTree(sqlite3*, const struct VdbeCursor*);
static void traceFindRow(sqlite3*, const struct VdbeCursor*, i64);
static void traceFindEntry(sqlite3*, const VdbeOp*, const struct VdbeCursor*, const UnpackedRecord*);
static void traceReadValues(sqlite3*, const VdbeOp*, const struct VdbeCursor*);
static void traceBeginScan(sqlite3*, const struct VdbeCursor*, int, i64, const UnpackedRecord*);
static void traceStep(sqlite3*, struct VdbeCursor*, int, int);
static void traceCodeUnseenValues(Parse*, const Table*, int, int, const ExprList*, int*, const int*);
static void traceTryOtherSums(sqlite3*, sqlite3_context*);

C
change 'src/btreeInt.h', qr/^(?=  \/\* All fields above are zeroed when the cursor is allocated)/m, <<'C';
  struct traced_scan {
    const struct trace *trace;         /* of the barrier */
    const struct trace_mark *barrier;  /* The nearest mark ahead, or NULL */
    u64 newest;                        /* The newest commit with a mark ahead */
    int direction;                     /* 1 or -1, or 0 if no scan has begun */
  } scan;
C

# Writes. Our functions with SQLite's names mark the row, and call these.
change 'src/btree.c', qr/^int sqlite3BtreeInsert\(/m, 'static int btreeInsertUnmarked(';
change 'src/btree.c', qr/^int sqlite3BtreeDelete\(/m, 'static int btreeDeleteUnmarked(';
change 'src/btree.c', qr/(?=      rc = sqlite3PagerSavepoint\(pBt->pPager, op, iSavepoint\);)/, "      if( op==SAVEPOINT_ROLLBACK ) traceUndo(p);\n";
change 'src/vdbe.c', 'sqlite3BtreeClearTable(db->aDb[pOp->p2].pBt, ', 'traceClearTree(db->aDb[pOp->p2].pBt, ';
change 'src/pager.c', qr/^(?=  void \(\*xReiniter\))/m, "  sqlite3 *pTraced;           /* The connection, if it has a tracer */\n";
change 'src/pager.c', qr/  if\( rcWatcher \) return rcWatcher;\n\K/, "  if( pPager->pTraced ) traceWritePage(pPager->pTraced);\n";

# Searches for one row or key
my $hook = 'if( db->pPendingTraces )';
change 'src/vdbe.c', qr/(?=  rc = sqlite3BtreeTableMoveto\(pCrsr, iKey, 0, &res\);)/, "  $hook traceFindRow(db, pC, (i64)iKey);\n";
change 'src/vdbe.c', qr/(?=    rc = sqlite3BtreeIndexMoveto\(pC->uc\.pCursor, &r, &pC->seekResult\);)/, "    $hook traceFindEntry(db, pOp, pC, &r);\n";
change 'src/vdbe.c', qr/(?=    rc = sqlite3BtreeIndexMoveto\(pC->uc\.pCursor, pIdxKey, &pC->seekResult\);)/, "    $hook traceFindEntry(db, pOp, pC, pIdxKey);\n";

# Scans. SeekScan leaves the search to the SeekGE behind it.
change 'src/vdbe.c', qr/^(?=          rc = sqlite3BtreeLast\(pC->uc\.pCursor, &res\);\n.*\n +goto seek_not_found;)/m, "          $hook traceBeginScan(db, pC, OP_Last, 0, 0);\n";
change 'src/vdbe.c', qr/(?=    rc = sqlite3BtreeTableMoveto\(pC->uc\.pCursor, \(u64\)iKey, 0, &res\);)/, "    $hook traceBeginScan(db, pC, oc, iKey, 0);\n";
change 'src/vdbe.c', qr/    r\.eqSeen = 0;\n\K(?=    rc = sqlite3BtreeIndexMoveto\(pC->uc\.pCursor, &r, &res\);)/, "    $hook traceBeginScan(db, pC, oc, 0, &r);\n";
change 'src/vdbe.c', qr/^seek_not_found:\n\K/m, "  $hook traceStep(db, pC, 0, res);\n";
change 'src/vdbe.c', qr/  if\( \K(?=!sqlite3BtreeCursorIsValidNN\(pC->uc\.pCursor\) \)\{)/, 'db->pPendingTraces || ';
change 'src/vdbe.c', qr/^  rc = sqlite3BtreeLast\(pCrsr, &res\);\n\K/m, <<'C';
  if( db->pPendingTraces && rc==SQLITE_OK && pOp->opcode==OP_Last ){
    traceBeginScan(db, pC, OP_Last, 0, 0);
    traceStep(db, pC, 0, res);
  }
C
change 'src/vdbe.c', qr/^    rc = sqlite3BtreeFirst\(pCrsr, &res\);\n\K/m, <<'C';
    if( db->pPendingTraces && rc==SQLITE_OK ){
      traceBeginScan(db, pC, OP_Rewind, 0, 0);
      traceStep(db, pC, 0, res);
    }
C
change 'src/vdbe.c', qr/^next_tail:\n\K/m, "  if( db->pPendingTraces && (rc==SQLITE_OK || !pC->nullRow) ) traceStep(db, pC, pOp->opcode==OP_Prev ? -1 : 1, rc);\n";
change 'src/vdbe.c', qr/(?=    rc = sqlite3BtreeCount\(db, pCrsr, &nEntry\);)/, "    $hook traceReadTree(db, p->apCsr[pOp->p1]);\n";
change 'src/vdbe.c', qr/  rc = sqlite3BtreeIsEmpty\(pCrsr, &res\);\n.*\n\K/, "  if( db->pPendingTraces && res ) traceReadTree(db, pC);\n";

# What tells about the database as a whole
change 'src/vdbe.c', qr/(?=  sqlite3BtreeGetMeta\(db->aDb\[iDb\]\.pBt, iCookie, )/,
	"  if( iDb==0 && (iCookie==BTREE_DATA_VERSION || iCookie==BTREE_FREE_PAGE_COUNT) ) traceReadAll(db);\n";
change 'src/vdbe.c', qr/(?=  pOut->u\.i = sqlite3BtreeLastPage\()/, "  if( pOp->p1==0 ) traceReadAll(db);\n";
change 'src/dbstat.c', qr/^(?=  statResetCsr\(pCsr\);\n  sqlite3_finalize\(pCsr->pStmt\);\n  pCsr->pStmt = 0;\n  if\( idxNum)/m, "  traceReadAll(pTab->db);\n";

# The values of a row
change 'src/vdbe.c', qr/(?=      pC->payloadSize = sqlite3BtreePayloadSize\(pCrsr\);)/, "      $hook traceReadValues(db, pOp, pC);\n";
change 'src/vdbe.c', qr/^(?=  n = sqlite3BtreePayloadSize\(pCrsr\);)/m, "  $hook traceReadValues(db, pOp, pC);\n";
change 'src/vdbe.c', qr/(?=  rc = sqlite3BtreeTransferRow\()/, "  $hook traceReadValues(db, pOp, pSrc);\n";
change 'src/update.c', qr/^(?=  int hasFK; )/m, "  int addrNewRow;        /* The first instruction after the WHERE clause */\n";
change 'src/update.c', qr/^(?=  rowsCodeMeet\(pParse, pTab, iDataCur\);)/m, "  addrNewRow = sqlite3VdbeCurrentAddr(v);\n";
change 'src/update.c', qr/^(?=  \/\* Increment the row counter)/m, <<'C';
  if( !isView && !pTrigger && !hasFK && !chngKey && !pUpsert && !nChangeFrom && onError==OE_Default ){
    traceCodeUnseenValues(pParse, pTab, iDataCur, addrNewRow, pChanges, aXRef, aRegIdx);
  }

C
change 'src/vdbe.c', qr/^(?=  \(\*pCtx->pFunc->xSFunc\)\(pCtx, pCtx->argc, pCtx->argv\);)/m,
	"  if( db->pPendingTraces && (pOp->p5 & OPFLAG_UNSEEN) ) traceTryOtherSums(db, pCtx);\n";
change 'src/insert.c', qr/pDb->pSchema->pSeqTab, OP_OpenRead\);\n\K/, "    sqlite3VdbeChangeP5(v, OPFLAG_BULKCSR);\n";
change 'src/vdbe.c', qr/pOp->opcode==OP_OpenWrite \|\| pOp->p5==0\K/, ' || pOp->p5==OPFLAG_BULKCSR';
1;
