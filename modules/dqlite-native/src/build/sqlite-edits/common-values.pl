# The samples of sqlite_stat4 only say how many rows a value of an index's first column has.
#
# The leader lists the common values there, and nothing else. That is no histogram, so ranges and further columns keep their usual estimates.
change 'src/where.c', 'if( p->nSample>0 && ALWAYS(nEq<p->nSampleCol)', 'if( 0';
change 'src/where.c', '&& ALWAYS(pNew->u.btree.nEq<=pProbe->nSampleCol)', '&& nEq==1';

# A statement that looks for samples is compiled again for each value. ANALYZE would ask that of every index, so only the leader's samples count.
change 'src/analyze.c', qr/(?=^    if\( pIdx->aSample!=0 \)\{)/m, "    if( !pIdx->noSkipScan ) continue;\n";

# The planner would call all arguments of a function, also the one in iif() that raises an error.
change 'src/vdbemem.c', 'else if( op==TK_FUNCTION && pCtx!=0 ){', 'else if( 0 ){';
1;
