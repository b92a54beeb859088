-- The statements that follow the rows: defaults, sequence values, indexes, constraints, triggers, comments.
SELECT statement FROM (
    SELECT 1 AS step, format('ALTER TABLE ONLY %s ALTER COLUMN %I SET DEFAULT %s;',
                             relation, attname, expression) AS statement
    FROM user_column WHERE expression IS NOT NULL AND attgenerated = ''
  UNION ALL
    SELECT 2, CASE deptype
        WHEN 'a' THEN format('ALTER SEQUENCE %s OWNED BY %s.%I;', name, relation, attname)
        ELSE format('ALTER TABLE %s ALTER COLUMN %I ADD GENERATED %s AS IDENTITY (SEQUENCE NAME %s %s);',
                    relation, attname, CASE attidentity WHEN 'a' THEN 'ALWAYS' ELSE 'BY DEFAULT' END,
                    name, options)
        END
    FROM user_sequence JOIN user_column ON (attrelid, attnum) = (refobjid, refobjsubid)
  UNION ALL
    SELECT 3, format('SELECT pg_catalog.setval(%L, %s, %L);', name, last_value, is_called)
    FROM user_sequence, pg_get_sequence_data(oid)
  UNION ALL
    SELECT 4, pg_get_indexdef(oid) || ';'
    FROM user_class JOIN pg_index ON indexrelid = oid
    WHERE indisvalid AND indrelid IN (SELECT oid FROM user_class)
      AND oid NOT IN (SELECT conindid FROM pg_constraint WHERE contype IN ('p', 'u', 'x'))
  UNION ALL
    SELECT 5, format('ALTER TABLE %s ADD CONSTRAINT %I %s;', name, conname, pg_get_constraintdef(k.oid))
    FROM pg_constraint k JOIN user_class c ON c.oid = conrelid WHERE contype IN ('c', 'f', 'x')
  UNION ALL
    SELECT 6, concat(pg_get_triggerdef(t.oid), ';', E'\nALTER TABLE ' || name
        || CASE tgenabled WHEN 'D' THEN ' DISABLE' WHEN 'A' THEN ' ENABLE ALWAYS' WHEN 'R' THEN ' ENABLE REPLICA' END
        || ' TRIGGER ' || quote_ident(tgname) || ';')
    FROM pg_trigger t JOIN user_class c ON c.oid = tgrelid WHERE NOT tgisinternal
  UNION ALL
    SELECT 7, format('ALTER TABLE %s REPLICA IDENTITY %s;', name,
                     CASE relreplident WHEN 'f' THEN 'FULL' ELSE 'NOTHING' END)
    FROM user_class WHERE relkind = 'r' AND relreplident IN ('f', 'n')
  UNION ALL
    SELECT 7, format('ALTER TABLE %s REPLICA IDENTITY USING INDEX %I;', indrelid::regclass, relname)
    FROM user_class JOIN pg_index ON indexrelid = oid WHERE indisreplident
  UNION ALL
    SELECT 7, format('ALTER INDEX %s ALTER COLUMN %s SET STATISTICS %s;', relation, attnum, attstattarget)
    FROM user_column JOIN pg_index ON indexrelid = attrelid WHERE indisvalid AND attstattarget IS NOT NULL
  UNION ALL
    SELECT 7, format('ALTER TABLE %s CLUSTER ON %I;', indrelid::regclass, relname)
    FROM user_class JOIN pg_index ON indexrelid = oid WHERE indisclustered
  UNION ALL
    SELECT 8, format('COMMENT ON %s %s IS %L;',
        CASE WHEN type LIKE '% column' THEN 'COLUMN' WHEN type LIKE '% constraint' THEN 'CONSTRAINT'
             ELSE upper(type) END,
        CASE type WHEN 'domain constraint'
             THEN (SELECT format('%I ON DOMAIN %s', conname, contypid::regtype) FROM pg_constraint WHERE oid = objoid)
             ELSE identity END,
        description)
    FROM pg_description, pg_identify_object(classoid, objoid, objsubid)
    WHERE objoid >= 16384 AND classoid <> 'pg_extension'::regclass
      AND (classoid, objoid) NOT IN (SELECT * FROM extension_member)
) statements
ORDER BY step, statement
