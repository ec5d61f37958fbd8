databaseChangeLog:
- property: {name: key, value: uuid, dbms: postgresql}
- property: {name: key, value: varchar(36), dbms: '!postgresql'}
- changeSet:
    id: job
    author: ada
    changes:
    - sql: {sql: 'create table job (id ${key}, owner int)'}
    - sql: {sql: 'insert into job (owner) values (1)', dbms: postgresql}
- changeSet:
    id: for-postgresql
    author: ada
    dbms: postgresql
    changes:
    - sql: insert into job (owner) values (2)
- changeSet:
    id: for-others
    author: ada
    dbms: '!postgresql'
    changes:
    - sql: insert into job (owner) values (3)
