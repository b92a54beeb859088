-- Each table, and the list of the columns that COPY reads and writes.
SELECT c.name,
       coalesce((SELECT ' (' || string_agg(quote_ident(attname), ', ' ORDER BY attnum) || ')'
                 FROM pg_attribute
                 WHERE attrelid = c.oid AND attnum > 0 AND NOT attisdropped AND attgenerated = ''), '')
FROM user_class c
WHERE relkind = 'r'
ORDER BY 1
