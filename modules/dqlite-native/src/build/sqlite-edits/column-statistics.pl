# The planner asks the summaries of columns how many rows a condition keeps (planner/statistics.h).
#
# Otherwise it expects a filter without an index to keep nearly all rows, and each range a fixed share. Joins then begin at the wrong table.
needs 'kept-plans';
needs 'limit-costs';
change 'src/sqliteInt.h', qr/^(?=#endif \/\* SQLITEINT_H \*\/)/m, qq{#include <stdbool.h>\n#include "statistics.h"\n\n};
change 'src/main.c', qr/^(?=  plannerRegisterSwitch,)/m, "  summariesRegisterKey,\n";

# The summaries belong to their table, and none outlives the name of its column.
change 'src/sqliteInt.h', qr/^(?=  u8 aHx\[16\]; )/m, "  struct column_summary *pSummaries;\n";
change 'src/analyze.c', qr/^    rc = loadStat4\(db, sInfo.zDatabase\);\n\K/m, "    if( rc==SQLITE_OK ) rc = summariesLoad(db, iDb);\n";
change 'src/build.c', qr/^(?=  sqlite3DbFree\(db, pTable->zColAff\);)/m, "  summariesFree(db, pTable);\n";
change 'src/alter.c', qr/^(?=  \/\* figure out how many UTF-8 characters are in zName)/m, "  summariesDelete(pParse, zDb, pTab);\n\n";
change 'src/alter.c', qr/^  renameFixQuotes\(pParse, zDb, iSchema==1\);\n\K/m, "  summariesDelete(pParse, zDb, pTab);\n";
change 'src/alter.c', qr/^  renameFixQuotes\(pParse, zDb, iDb==1\);\n\K/m, "  summariesDelete(pParse, zDb, pTab);\n";

# The rows of loops
change 'src/whereInt.h', qr/^  Bitmask prereqAll; .*\n\K/m, "  struct estimate estimate;\n";
change 'src/whereInt.h', qr/^(?=  LogEst nRowOut; )/m, "  bool hasEstimates;        /* A summary has given some loop its rows */\n";
change 'src/where.c', qr/^(?=  for\(i=pWC->nBase, pTerm=pWC->a; i>0; i--, pTerm\+\+\)\{)/m, "  estimateReading(pWC, pLoop, nRow);\n";
change 'src/where.c', qr/^      \K(?=if\( pTerm->truthProb<=0 \)\{\n        \/\* If a truth probability)/m, "if( estimateFilter(pWC, pLoop, pTerm) ){\n      }else ";
change 'src/where.c', qr/^      \K(?=whereRangeScanEst\(pParse, pBuilder, pBtm)/m, 'if( !estimateRange(pNew, pBtm, pTop) ) ';
change 'src/where.c', qr/^        pNew->nOut -= nIn;\n      \}else\K(?=\{)/m, ' if( !estimateEquality(pNew, pTerm, nIn) )';
change 'src/where.c', qr/^        pNew->nOut = 43; .*\n\K/m, "        estimateAutomaticIndex(pWC, pNew, mPrereq);\n";
change 'src/where.c', qr/^        \K(?=if\( \(pWLoop->wsFlags & WHERE_AUTO_INDEX\)!=0 && pFrom->nRow<3 \))/m,
	"const LogEst nRepeat = estimateRepeats(pWInfo, pFrom, iLoop, pWLoop);\n        ";
change 'src/where.c', '&& pFrom->nRow<3 )', '&& nRepeat<3 )';
change 'src/where.c', 'rUnsort = pWLoop->rRun + pFrom->nRow;', 'rUnsort = pWLoop->rRun + nRepeat;';
change 'src/where.c', qr/^(?=    \/\* TUNING:  Assume that a DISTINCT clause on a subquery reduces)/m, "    if( pParse->nErr==0 ) estimatesFinish(pWInfo);\n\n";
1;
