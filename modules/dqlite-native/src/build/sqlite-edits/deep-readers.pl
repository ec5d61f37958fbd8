# The queries of a reader have a limited depth, also through WITH, views and COLLATE.
#
# SQLite's own limits count none of these, so a long chain of them overflowed the stack. hooks/clients/reader.c marks the connection.
change 'src/sqliteInt.h', qr/(?=^  int nNestSel;)/m, "  int nExpanding;      /* Depth of the SELECTs that are being expanded */\n";

# Later passes recurse once for each level of an expression and each term of a compound, but not for the rows of VALUES.
# None takes 1 KB for a step, and our threads have 8 MB.
change 'src/walker.c', qr/^(?=int sqlite3WalkSelect\(Walker \*pWalker, Select \*p\)\{)/m, <<'C' . 'static ';
static int walkAnyDepth(Walker*, Select*);
int sqlite3WalkSelect(Walker *pWalker, Select *p){
  Parse *pParse;
  Select *pTerm;
  int nDepth, rc;
  if( p==0 || pWalker->xSelectCallback==0
   || pWalker->xSelectCallback2!=sqlite3SelectPopWith
   || sqlite3_get_clientdata(pWalker->pParse->db, "dqlite4j.reader")==0
  ){
    return walkAnyDepth(pWalker, p);
  }
  pParse = pWalker->pParse;
  nDepth = 1 + sqlite3SelectExprHeight(p);
  for(pTerm=p; pTerm->pPrior; pTerm=pTerm->pPrior){
    if( (pTerm->selFlags & SF_MultiValue)!=0 ) break;
    nDepth++;
  }
  if( pParse->nExpanding+nDepth>5000 ){
    sqlite3ErrorMsg(pParse,
        "Recursion limit: a reader's query nests WITH, views and subqueries too deeply");
    return WRC_Abort;
  }
  pParse->nExpanding += nDepth;
  rc = walkAnyDepth(pWalker, p);
  pParse->nExpanding -= nDepth;
  return rc;
}
C
change 'src/walker.c', qr/^static int \Ksqlite3WalkSelect(?=\()/m, 'walkAnyDepth';

# The schema is the work of writers, and must load whatever it holds.
change 'src/parse.y', qr/  A = sqlite3ExprAddCollateToken\(pParse, A, &C, 1\);\n\K/, <<'C';
  if( A && A->op==TK_COLLATE && !pParse->db->init.busy
   && sqlite3_get_clientdata(pParse->db, "dqlite4j.reader")
  ){
    sqlite3ExprSetHeightAndFlags(pParse, A);
  }
C
1;
