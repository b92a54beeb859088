-- The statement that creates each sequence, type, routine, table and view, by the object's description.
-- A table gets its keys here, because a view may rely on them.
SELECT pg_describe_object(classid, oid, 0), statement FROM (
    SELECT 'pg_class'::regclass AS classid, oid,
           format('CREATE %sSEQUENCE %s AS %s %s;', CASE relpersistence WHEN 'u' THEN 'UNLOGGED ' END,
                  name, seqtypid::regtype, options) AS statement
    FROM user_sequence WHERE deptype IS DISTINCT FROM 'i'
  UNION ALL
    SELECT 'pg_type'::regclass, t.oid, CASE typtype
        WHEN 'e' THEN format('CREATE TYPE %s AS ENUM (%s);', name,
            (SELECT string_agg(quote_literal(enumlabel), ', ' ORDER BY enumsortorder)
             FROM pg_enum WHERE enumtypid = t.oid))
        WHEN 'c' THEN format('CREATE TYPE %s AS (%s);', name,
            (SELECT string_agg(definition, ', ' ORDER BY attnum)
             FROM user_column WHERE attrelid = typrelid))
        ELSE format('CREATE DOMAIN %s AS %s%s%s%s;', name, format_type(typbasetype, typtypmod),
            (SELECT ' COLLATE ' || t.typcollation::regcollation FROM pg_type base
             WHERE base.oid = t.typbasetype AND base.typcollation <> t.typcollation),
            ' DEFAULT ' || pg_get_expr(typdefaultbin, 0),
            (SELECT string_agg(format(' CONSTRAINT %I %s', conname, pg_get_constraintdef(k.oid)), ''
                               ORDER BY conname)
             FROM pg_constraint k WHERE contypid = t.oid))
        END
    FROM user_type t
  UNION ALL
    SELECT 'pg_proc'::regclass, oid, pg_get_functiondef(oid) || ';' FROM user_routine
  UNION ALL
    SELECT 'pg_class'::regclass, c.oid,
           format(E'CREATE %sTABLE %s (\n%s\n)%s;%s%s',
               CASE relpersistence WHEN 'u' THEN 'UNLOGGED ' END, name,
               (SELECT string_agg('    ' || concat(definition,
                    CASE attgenerated
                        WHEN 's' THEN format(' GENERATED ALWAYS AS (%s) STORED', expression)
                        WHEN 'v' THEN format(' GENERATED ALWAYS AS (%s) VIRTUAL', expression) END,
                    (SELECT format(' CONSTRAINT %I NOT NULL%s', conname,
                                   CASE WHEN connoinherit THEN ' NO INHERIT' END)
                     FROM pg_constraint WHERE conrelid = c.oid AND contype = 'n' AND conkey[1] = attnum)),
                    E',\n' ORDER BY attnum)
                FROM user_column WHERE attrelid = c.oid),
               (SELECT ' WITH (' || string_agg(option, ', ') || ')' FROM (
                    SELECT format('%I = %L', option_name, option_value) FROM pg_options_to_table(c.reloptions)
                  UNION ALL
                    SELECT format('toast.%I = %L', option_name, option_value)
                    FROM pg_class toast, pg_options_to_table(toast.reloptions) WHERE toast.oid = c.reltoastrelid
                ) options (option)),
               (SELECT string_agg(format(E'\nALTER TABLE ONLY %s ALTER COLUMN %I SET %s;', name, attname, setting),
                                  '' ORDER BY attnum, setting)
                FROM user_column, unnest(ARRAY[
                    'STATISTICS ' || attstattarget,
                    'STORAGE ' || CASE nullif(attstorage, typstorage) WHEN 'p' THEN 'PLAIN'
                        WHEN 'e' THEN 'EXTERNAL' WHEN 'm' THEN 'MAIN' WHEN 'x' THEN 'EXTENDED' END,
                    'COMPRESSION ' || CASE attcompression WHEN 'p' THEN 'pglz' WHEN 'l' THEN 'lz4' END,
                    '(' || array_to_string(attoptions, ', ') || ')']) setting
                WHERE attrelid = c.oid AND setting IS NOT NULL),
               (SELECT string_agg(format(E'\nALTER TABLE %s ADD CONSTRAINT %I %s;%s',
                                         name, conname, pg_get_constraintdef(k.oid),
                                         (SELECT format(E'\nALTER INDEX %s SET (%s);', i.name,
                                                        array_to_string(i.reloptions, ', '))
                                          FROM user_class i WHERE i.oid = conindid AND i.reloptions IS NOT NULL)),
                                  '' ORDER BY conname)
                FROM pg_constraint k WHERE conrelid = c.oid AND contype IN ('p', 'u')))
    FROM user_class c WHERE relkind = 'r'
  UNION ALL
    SELECT 'pg_class'::regclass, oid,
           format(E'CREATE VIEW %s%s AS\n%s', name, ' WITH (' || array_to_string(reloptions, ', ') || ')',
                  pg_get_viewdef(oid))
    FROM user_class WHERE relkind = 'v'
) definitions
ORDER BY oid
