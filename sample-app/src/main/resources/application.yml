spring:
  application:
    name: sample-app
  datasource:
    dqlite:
      strict: true # follow PostgreSQL's rules
      abort-on-error: true # a failed statement aborts its transaction
      row-locks: true # writers lock rows, not the whole database
      unicode-order: false # sort by code point; true puts adam before Zoe
      versions:
        enabled: true
        branch-parameter: branch # the sample has no login, so every user can access all branches
  jpa:
    open-in-view: false
  mvc:
    problemdetails:
      enabled: true
management:
  endpoints:
    web:
      exposure:
        include: health,info,dqlite
  endpoint:
    health:
      group:
        readiness:
          include: readinessState,dqlite # not ready without a leader
      show-details: always # the sample has no login; otherwise prefer when-authorized
sample:
  drain-period: 0s # behind a load balancer: longer than the interval of its health checks
