# A connection can leave out each of our edits of the planner (planner/planner_edits.h).
#
# Otherwise no test could show that they change no answer.
change 'src/sqliteInt.h', qr/^(?=  u32 dbOptFlags; )/m, "  u32 mPlannerEditsOff;         /* A bit for each planner_edit that is left out */\n";
change 'src/sqliteInt.h', qr/^(?=#endif \/\* SQLITEINT_H \*\/)/m, qq{#include "planner_edits.h"\n\n};
change 'src/main.c', qr/^static int \(\*const sqlite3BuiltinExtensions\[\]\)\(sqlite3\*\) = \{\n\K/m, "  plannerRegisterSwitch,\n";
1;
