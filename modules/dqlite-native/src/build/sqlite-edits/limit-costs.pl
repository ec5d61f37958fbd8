# The planner knows that a LIMIT ends a scan (planner/limit_costs.h).
#
# For one page, it would sort all rows of a common value, or first build a Bloom filter or an index of a whole table.
needs 'kept-plans';
change 'src/whereInt.h', qr/^(?=struct WhereInfo \{)/m, qq{#include "limit_costs.h"\n};
change 'src/whereInt.h', qr/^(?=  LogEst nRowOut; )/m, "  LimitCosts limit;         /* How early a LIMIT ends the loop */\n";
change 'src/whereInt.h', qr/^(?=  int iParent; )/m, "  u8 isCommon;            /* Compares with a value that is listed as common */\n";

change 'src/where.c', qr/^          if\( nOut \)\{\n\K/m, "            limitCostsNoteEstimate(pTerm, pProbe, nOut);\n";
change 'src/where.c', "    if( pWInfo->pOrderBy ){\n       whereInterstageHeuristic(pWInfo);\n", <<'C';
    limitCostsBegin(pWInfo);
    if( pWInfo->pOrderBy || pWInfo->limit.endsEarly ){
       if( !pWInfo->limit.endsEarly ) whereInterstageHeuristic(pWInfo);
C
change 'src/where.c', qr/Slight bias in favor of no-sort plans \*\/\n        \}\n\K/,
	"        if( pWInfo->limit.endsEarly ) rCost = limitCostOfPath(pWInfo, pFrom, iLoop, pWLoop, isOrdered, rCost);\n";
change 'src/where.c', qr/^(?=  pWInfo->nRowOut = pFrom->nRow;)/m, "  limitCostsNoteChoice(pWInfo, pFrom);\n";
change 'src/where.c', 'if( nSearch > pTab->nRowLogEst ){', 'if( nSearch + pWInfo->limit.share > pTab->nRowLogEst ){';
1;
