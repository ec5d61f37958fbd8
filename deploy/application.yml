# For an application that uses the stand-alone nodes of kubernetes.yaml or dqlite.service.
# Together with the options of those nodes, this is the configuration of docs/production.md.
spring.datasource.dqlite:
  secret: ${DQLITE_SECRET}
  nodes: dqlite-0.dqlite:9001,dqlite-1.dqlite:9001,dqlite-2.dqlite:9001 # the addresses in --join
