# IN searches a hash table once that pays (planner/hashed_lists_impl.h).
#
# It searched a b-tree for each row, which compares many texts by their collation.
needs 'hashed-groups';
change 'src/expr.c', qr/^(?=      sqlite3VdbeAddOp4Int\(v, OP_NotFound, iTab, destIfFalse,)/m, "      hashCodeSearch(pParse, eType);\n";
change 'src/expr.c', qr/^(?=    addrTruthOp = sqlite3VdbeAddOp4Int\(v, OP_Found, iTab, 0,)/m, "    hashCodeSearch(pParse, eType);\n";
change 'src/vdbe.c', qr/^(?=\/\* Opcode: Trace )/m, <<'C';
/* Opcode: HashSearch * * * * *
**
** The next opcode is Found or NotFound. If the hash table of its index knows
** the answer, go on as that opcode would, without moving the cursor.
*/
case OP_HashSearch: {
  int bFound;
  assert( pOp[1].opcode==OP_Found || pOp[1].opcode==OP_NotFound );
  rc = hashSearch(p->apCsr[pOp[1].p1], &aMem[pOp[1].p3], pOp[1].p4.i, &bFound);
  if( rc ) goto abort_due_to_error;
  if( bFound<0 ) break;
  pOp++;
  if( bFound==(pOp->opcode==OP_Found) ) goto jump_to_p2;
  break;
}

C
1;
