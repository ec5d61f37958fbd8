# A connection can have a watcher of its counters of AUTOINCREMENT, which may raise each new ID (rows/btree_ids.h).
#
# SQLite rolls a counter back with its transaction, so the next row would get an ID that a client already knows.
change 'src/sqliteInt.h', qr/^(?=  void \*pCommitArg; )/m, "  struct id_watcher *pIdWatcher;  /* or NULL */\n";
change 'src/sqliteInt.h', qr/^(?=#endif \/\* SQLITEINT_H \*\/)/m, <<'C';
/* The hooks of btree_ids_impl.h */
static int idsGenerate(Vdbe*, int, Mem*, i64*);
static int idsEnd(Vdbe*, Mem*);
static int idsReport(sqlite3*, int, Mem*);
static void idsRollBackTo(sqlite3*, int);
static void idsRollBack(sqlite3*);
static void idsCodeTable(Parse*, const Table*, const char*);
static void idsCodeClear(Parse*, const Table*);
static void idsCodeRow(Parse*, const Table*, int, int);

C
change 'src/vdbe.c', qr/        v = pMem->u\.i \+ 1;\n      \}\n\K/, "      if( (rc = idsGenerate(p, pC->iDb, pMem, &v))!=SQLITE_OK ) goto abort_due_to_error;\n";
change 'src/vdbe.c', qr/SQLITE_FULL(?=;   \/\* IMP: R-17817-00630)/, 'idsEnd(p, pMem)';

# What else changes a counter
change 'src/vdbe.c', qr/^(?=#ifndef SQLITE_OMIT_AUTOINCREMENT\n\/\* Opcode: MemMax )/m, <<'C';
/* Opcode: IdCounter P1 P2 * * *
**
** Report the counter_event P1, with the registers from P2 on, to the watcher of IDs.
*/
case OP_IdCounter: {
  if( (rc = idsReport(db, pOp->p1, &aMem[pOp->p2]))!=SQLITE_OK ) goto abort_due_to_error;
  break;
}

C
change 'src/build.c', qr/    if\( \(p->tabFlags & TF_Autoincrement\)!=0 && !IN_SPECIAL_PARSE \)\{\n.*\n\K/, "      idsCodeTable(pParse, p, 0);\n";
change 'src/build.c', qr/  if\( pTab->tabFlags & TF_Autoincrement \)\{\n\K(?=    sqlite3NestedParse)/, "    idsCodeTable(pParse, pTab, 0);\n";
change 'src/alter.c', qr/  if\( sqlite3FindTable\(db, "sqlite_sequence", zDb\) \)\{\n\K/, "    idsCodeTable(pParse, pTab, zName);\n";
change 'src/delete.c', qr/^(?=#ifndef SQLITE_OMIT_TRUNCATE_OPTIMIZATION\n)/m, "  if( pWhere==0 ) idsCodeClear(pParse, pTab);\n";
change 'src/delete.c', qr/(?=  \/\* If there are any triggers to fire, allocate a range of registers)/, "  idsCodeRow(pParse, pTab, iDataCur, 0);\n";
change 'src/update.c', qr/(?=    \/\* Do FK constraint checks\. \*\/\n    if\( hasFK \)\{\n      sqlite3FkCheck\(pParse, pTab, regOldRowid, 0)/,
	"    idsCodeRow(pParse, pTab, iDataCur, regNew);\n";

# Rollbacks
change 'src/btree.c', qr/(?=      rc = sqlite3PagerSavepoint\(pBt->pPager, op, iSavepoint\);)/,
	"      if( op==SAVEPOINT_ROLLBACK && p==p->db->aDb[0].pBt ) idsRollBackTo(p->db, iSavepoint);\n";
change 'src/main.c', qr/(?=  sqlite3VtabRollback\(db\);\n  sqlite3EndBenignMalloc)/, "  idsRollBack(db);\n";
1;
