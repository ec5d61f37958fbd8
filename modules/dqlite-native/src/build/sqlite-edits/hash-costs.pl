# The planner knows that few groups are hashed, not sorted (planner/hash_costs_impl.h).
#
# To spare the sort, it read a whole table in the order of an index, which takes several times as long as a scan with the hash.
needs 'hashed-groups';
change 'src/sqliteInt.h', qr/^(?=  u32 selFlags; )/m, "  LogEst nHashedGroups;  /* Set just before a GROUP BY is planned */\n";
change 'src/select.c', qr/^(?=      pWInfo = sqlite3WhereBegin\(pParse, pTabList, pWhere, pGroupBy, )/m,
	"      hashPlanGroups(pParse, p, pAggInfo, pDest, sSort.pOrderBy && !orderByGrp);\n";
change 'src/where.c', "  rSortCost += estLog(nRow);\n  return rSortCost;", "  rSortCost += estLog(nRow);\n  return hashCostOfSorting(pWInfo, nRow, rSortCost);";
change 'src/where.c', 'sqlite3LogEstAdd(pNew->rRun, nLookup);', 'sqlite3LogEstAdd(pNew->rRun, hashCostOfLookups(pWInfo, nLookup));';
1;
