# The planner knows that dqlite_unicode takes only the same bytes for equal, as BINARY does.
#
# Without that, a join of a new text column with an older one could use neither index, and a condition would stay outside a UNION.
change 'src/main.c', 'return p==0 || p->xCmp==binCollFunc;', 'return p==0 || p->xCmp==binCollFunc || strcmp(p->zName, "dqlite_unicode")==0;';

# Not for IN, because the planner takes the order of its list for that of the index
change 'src/where.c', qr/(?=^static WhereTerm \*whereScanNext\()/m, <<'C';
static int hasExactEquality(const char *zColl){
  return sqlite3StrICmp(zColl, sqlite3StrBINARY)==0 || sqlite3StrICmp(zColl, "dqlite_unicode")==0;
}
C
change 'src/where.c', qr/if\( sqlite3StrICmp\(zCollName, pScan->zCollName\)\K(?= \)\{)/,
	"\n               && !((pTerm->eOperator & (WO_EQ|WO_IS))!=0 && hasExactEquality(zCollName) && hasExactEquality(pScan->zCollName))";
1;
