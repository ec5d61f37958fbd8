# A DELETE keeps its rowids in a temporary table once they are many.
#
# With triggers, foreign keys, RETURNING or a subquery, SQLite finds all rows before it deletes the first. It kept their rowids in a
# RowSet, which takes 24 bytes of the statement's memory for each. A temporary table goes on in a file, but takes longer to open than a
# small DELETE takes in all. Both return each rowid once and in ascending order, so triggers and RETURNING see no difference.
change 'src/delete.c', qr/^(?=  int iRowSet = 0;)/m, <<'C';
  int regRoom = 0;       /* How many more rowids the RowSet takes */
  int regMany = 0;       /* NULL until the rowids have moved to iEphCur */
  int regNoData = 0;     /* The empty content of each row of iEphCur */
  int addrNext = 0;      /* Takes the next rowid from either place */
C

change 'src/delete.c', "      sqlite3VdbeAddOp2(v, OP_Null, 0, iRowSet);\n", <<'C';
      regMany = ++pParse->nMem;
      regNoData = ++pParse->nMem;
      regRoom = ++pParse->nMem;
      sqlite3VdbeAddOp3(v, OP_Null, 0, iRowSet, regNoData);
      sqlite3VdbeAddOp2(v, OP_Integer, 10000, regRoom);
C

# The first rowid that finds no room opens the table, and takes those of the RowSet along. That is empty from then on.
change 'src/delete.c', "        sqlite3VdbeAddOp2(v, OP_RowSetAdd, iRowSet, iKey);\n", <<'C';
        {
          int labelFew = sqlite3VdbeMakeLabel(pParse);
          int labelInsert = sqlite3VdbeMakeLabel(pParse);
          int labelAdded = sqlite3VdbeMakeLabel(pParse);
          iEphCur = pParse->nTab++;
          sqlite3VdbeAddOp3(v, OP_IfPos, regRoom, labelFew, 1);
          sqlite3VdbeAddOp2(v, OP_NotNull, regMany, labelInsert);
          sqlite3VdbeAddOp2(v, OP_Integer, 1, regMany);
          sqlite3VdbeAddOp3(v, OP_OpenEphemeral, iEphCur, 0, regNoData);
          sqlite3VdbeResolveLabel(v, labelInsert);
          sqlite3VdbeAddOp3(v, OP_Insert, iEphCur, regNoData, iKey);
          sqlite3VdbeAddOp3(v, OP_RowSetRead, iRowSet, labelAdded, iKey);
          sqlite3VdbeGoto(v, labelInsert);
          sqlite3VdbeResolveLabel(v, labelFew);
          sqlite3VdbeAddOp2(v, OP_RowSetAdd, iRowSet, iKey);
          sqlite3VdbeResolveLabel(v, labelAdded);
        }
C

# After the last row of the table, the empty RowSet ends the loop.
change 'src/delete.c', "      addrLoop = sqlite3VdbeAddOp3(v, OP_RowSetRead, iRowSet, 0, iKey);\n", <<'C';
      int labelFew = sqlite3VdbeMakeLabel(pParse);
      int labelDelete = sqlite3VdbeMakeLabel(pParse);
      int addrRowid;
      sqlite3VdbeAddOp2(v, OP_IsNull, regMany, labelFew);
      sqlite3VdbeAddOp2(v, OP_Rewind, iEphCur, labelFew);
      addrRowid = sqlite3VdbeAddOp2(v, OP_Rowid, iEphCur, iKey);
      sqlite3VdbeGoto(v, labelDelete);
      addrNext = sqlite3VdbeAddOp2(v, OP_IsNull, regMany, labelFew);
      sqlite3VdbeAddOp2(v, OP_Next, iEphCur, addrRowid);
      sqlite3VdbeResolveLabel(v, labelFew);
      addrLoop = sqlite3VdbeAddOp3(v, OP_RowSetRead, iRowSet, 0, iKey);
      sqlite3VdbeResolveLabel(v, labelDelete);
C
change 'src/delete.c', 'sqlite3VdbeGoto(v, addrLoop);', 'sqlite3VdbeGoto(v, addrNext);';
1;
