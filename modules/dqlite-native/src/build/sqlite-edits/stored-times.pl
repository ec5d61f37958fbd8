# A stored date or time is compared without being read as a number, or passed to a function (planner/stored_times.h).
#
# That took up to half of the time of a scan.
needs 'column-statistics';
change 'src/vdbeInt.h', qr/^(?=  u16 argc; )/m, "  u8 spellsTime;          /* OP_Function first tries storedTimeAnswer */\n";
change 'src/vdbeaux.c', qr/^(?=  pCtx->argc = nArg;)/m, "  pCtx->spellsTime = 0;\n";
change 'src/sqliteInt.h', qr/^(?=#endif \/\* SQLITEINT_H \*\/)/m, <<'C';
static inline int storedTimeIsNoNumber(const Mem*);
static void storedTimesNoteCall(Parse*, const Expr*);
static inline int storedTimeAnswer(sqlite3_context*);

C
change 'src/expr.c', qr/^ +pDef, pExpr->op2\);\n\K(?=      if\( nFarg \)\{)/m, "      storedTimesNoteCall(pParse, pExpr);\n";
change 'src/vdbe.c', qr/^(?=  rc = sqlite3MemRealValueRC\(pRec, &rValue\);)/m, "  if( storedTimeIsNoNumber(pRec) ) return;\n";
change 'src/vdbe.c', qr/^  (?=\(\*pCtx->pFunc->xSFunc\)\(pCtx, pCtx->argc, pCtx->argv\);\/\* IMP: R-24505-23230 \*\/\n\n  \/\* If the function returned)/m,
	"  if( !pCtx->spellsTime || !storedTimeAnswer(pCtx) )\n    ";
1;
