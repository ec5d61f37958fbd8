# A prepared statement keeps its plans while its parameters stay in their classes (planner/kept_plans.h).
#
# SQLite compiles a statement again for each execution if it has LIMIT ?, GLOB ?, or a parameter for a column with samples or a partial index.
needs 'planner-edits';
change 'src/sqliteInt.h', qr/^#include "planner_edits.h"\n\K/m, qq{#include "kept_plans.h"\n};
change 'src/vdbeInt.h', qr/^(?=  u32 expmask; )/m, "  KeptPlans kept;         /* What the program assumes, and spare programs */\n";

change 'src/vdbeapi.c', 'while( (rc = sqlite3Step(v))==SQLITE_SCHEMA',
	'while( (rc = cnt==0 && v->kept.assumptions && !keptPlansChoose(v) ? SQLITE_SCHEMA : sqlite3Step(v))==SQLITE_SCHEMA';
change 'src/prepare.c', 'sqlite3VdbeFinalize((Vdbe*)pNew);', 'keptPlansRetire(p, (Vdbe*)pNew);';
change 'src/vdbeaux.c', qr/^(?=  if\( p->aColName \)\{\n    releaseMemArray\(p->aColName, p->nResAlloc\*COLNAME_N\);\n    sqlite3DbNNFreeNN)/m, "  keptPlansClear(p);\n";
# A statement that is compiled again without this edit needs the mask that it did not need with it.
change 'src/vdbeaux.c', 'pB->expmask = pA->expmask;', 'pB->expmask |= pA->expmask;';

# No limit becomes a constant of the program.
change 'src/expr.c', 'if( pParse==0 ) break;', 'if( pParse==0 || keptPlansAreUsed(pParse->db) ) break;';
change 'src/select.c', qr/^(?=      sqlite3ExprCode\(pParse, pLimit->pLeft, iLimit\);)/m, <<'C';
      i64 nRow = pLimit->pLeft->op==TK_VARIABLE && keptPlansAreUsed(pParse->db) ? keptPlansAssumeRows(pParse, pLimit->pLeft, 0) : -1;
      if( nRow>0 && p->nSelectRow>sqlite3LogEst((u64)nRow) ){
        p->nSelectRow = sqlite3LogEst((u64)nRow);
        p->selFlags |= SF_FixedLimit;
      }
C

change 'src/vdbemem.c', 'sqlite3VdbeSetVarmask(pParse->pVdbe, iBindVar);', 'if( !keptPlansAreUsed(db) ) sqlite3VdbeSetVarmask(pParse->pVdbe, iBindVar);';
change 'src/where.c', qr/^(?=          if\( \(eOp & \(WO_EQ\|WO_ISNULL\|WO_IS\)\)!=0 \)\{)/m, "          keptPlansAssumeFrequency(pParse, pProbe, pExpr);\n";

change 'src/expr.c', 'sqlite3VdbeSetVarmask(pParse->pVdbe, iVar);', 'keptPlansAssumeComparison(pParse, iVar, pR);';

change 'src/whereexpr.c', 'sqlite3VdbeSetVarmask(pParse->pVdbe, iCol);', 'keptPlansAssumePattern(pParse, pExpr, iCol);';
change 'src/whereexpr.c', "        sqlite3VdbeSetVarmask(v, pRight->iColumn);\n", '';
change 'src/whereexpr.c', qr/^(?=    zCollSeqName = noCase )/m, "    if( keptPlansComputeBounds(pParse, pExpr, &pStr1, &pStr2) ) isComplete = 0;\n";
change 'src/wherecode.c', 'whereLikeOptimizationStringFixup(v, pLevel, pRangeStart);', <<'C' =~ s/\n\z//r;
if( (pRangeStart->wtFlags & TERM_LIKEOPT)!=0 && pRight->op==TK_FUNCTION ) keptPlansCastBound(v, pLevel->iLikeRepCntr, regBase+nEq);
      else whereLikeOptimizationStringFixup(v, pLevel, pRangeStart);
C
change 'src/wherecode.c', 'whereLikeOptimizationStringFixup(v, pLevel, pRangeEnd);', <<'C' =~ s/\n\z//r;
if( (pRangeEnd->wtFlags & TERM_LIKEOPT)!=0 && pRight->op==TK_FUNCTION ) keptPlansCastBound(v, pLevel->iLikeRepCntr, regBase+nEq);
      else whereLikeOptimizationStringFixup(v, pLevel, pRangeEnd);
C
change 'src/func.c', qr/^(?=  sqlite3WindowFunctions\(\);)/m, "  keptPlansRegisterFunctions();\n";
1;
