# For mvn spring-boot:run -Pcluster, which adds the ports and directories of each instance.
spring:
  datasource:
    dqlite:
      secret: ${DQLITE_SECRET}
      monitor-interval: 1s
  flyway:
    locations: classpath:db/migration,classpath:db/cluster
