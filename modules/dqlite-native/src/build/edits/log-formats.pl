# A cluster that has switched to a newer format of its log takes no member that does not know it.
#
# Such a member could not apply the entries, and would stop all writes if it became the leader.
include 'src/gateway.c', 'hooks/commits/log_format.h';
change 'src/gateway.c', qr/\tSTART_V0\(add\);\n\n\tCHECK_LEADER\(req\);\n\K/, "\tif (log_format_refuses_member(g, req, request.address)) {\n\t\treturn 0;\n\t}\n";
1;
