-- Schemas, then extensions.
SELECT statement FROM (
    SELECT 1 AS step, oid, format('CREATE SCHEMA IF NOT EXISTS %I;', nspname) AS statement
    FROM user_schema WHERE nspname <> 'public'
  UNION ALL
    SELECT 2, oid, format('CREATE EXTENSION IF NOT EXISTS %I WITH SCHEMA %s;',
                          extname, extnamespace::regnamespace)
    FROM pg_extension WHERE extname <> 'plpgsql'
) statements
ORDER BY step, oid
