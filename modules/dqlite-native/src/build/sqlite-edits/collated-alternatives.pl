# An OR with a COLLATE in it uses an index for each of its alternatives.
#
# SQLite scans the table for it, and the driver writes COLLATE wherever an index on an expression has one. Each alternative is planned by
# itself, with its own collation. Only merging them into an IN or one range could lose that, so those two stay off.
change 'src/whereexpr.c', 'pExpr->op==TK_OR && !ExprHasProperty(pExpr, EP_Collate)', 'pExpr->op==TK_OR';
change 'src/whereexpr.c', 'chngToIN = ~(Bitmask)0;', 'chngToIN = ExprHasProperty(pExpr, EP_Collate) ? 0 : ~(Bitmask)0;';
change 'src/whereexpr.c', 'if( indexable && pOrWc->nTerm==2 ){', 'if( indexable && pOrWc->nTerm==2 && !ExprHasProperty(pExpr, EP_Collate) ){';
1;
