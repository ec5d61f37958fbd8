spring:
  application:
    name: sample-app
  datasource:
    dqlite:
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
