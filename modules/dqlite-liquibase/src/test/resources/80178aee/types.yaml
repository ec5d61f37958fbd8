databaseChangeLog:
- changeSet:
    id: item
    author: ada
    changes:
    - createTable:
        tableName: item
        columns:
        - column: {name: id, type: int, autoIncrement: true, constraints: {primaryKey: true}}
        - column: {name: ref, type: uuid}
        - column: {name: doc, type: jsonb}
        - column: {name: made, type: datetime(3)}
        - column: {name: total, type: 'numeric(38,2)'}
    - insert:
        tableName: item
        columns:
        - column: {name: ref, value: a0eebc99-9c0b-4ef8-bb6d-6bb9bd380a11}
        - column: {name: doc, value: '{"a": 1}'}
        - column: {name: made, valueDate: '2024-03-01T10:00:00.1236'}
        - column: {name: total, valueNumeric: 19.90}
