databaseChangeLog:
  - preConditions:
      - dbms: {type: postgresql}
  - changeSet:
      id: 1
      author: test
      changes:
        - sql: create schema audit
        - createTable: { tableName: sale, columns: [ column: { name: id, type: int, constraints: { primaryKey: true } } ] }
        - createTable: { schemaName: audit, tableName: note, columns: [ column: { name: id, type: int } ] }
        - addColumn: { schemaName: audit, tableName: note, columns: [ column: { name: sale_id, type: int } ] }
        - addNotNullConstraint: { schemaName: audit, tableName: note, columnName: sale_id }
        - createIndex: { schemaName: audit, tableName: note, indexName: by_sale, columns: [ column: { name: sale_id } ] }
        - sql: insert into sale values (1)
  - changeSet:
      id: 2
      author: test
      preConditions:
        - tableExists: { schemaName: audit, tableName: note }
        - columnExists: { tableName: sale, columnName: id }
        - indexExists: { schemaName: audit, tableName: note, indexName: by_sale }
      changes:
        - insert: { schemaName: audit, tableName: note, columns: [ column: { name: sale_id, valueNumeric: 1 } ] }
        - dropIndex: { schemaName: audit, tableName: note, indexName: by_sale }
