-- Everything that the other queries would lose, with the clause that makes it so.
SELECT DISTINCT concat(pg_describe_object(classid, objid, 0), ' (' || clause || ')') FROM (
    SELECT 'pg_class'::regclass::oid AS classid, oid AS objid, NULL AS clause FROM user_class
    WHERE relkind NOT IN ('r', 'v', 'S', 'i', 'c', 'p', 'I')
  UNION ALL
    SELECT 'pg_class'::regclass, oid, clause FROM user_class, unnest(ARRAY[
        CASE WHEN relkind = 'p' THEN 'PARTITION BY' END,
        CASE WHEN relkind = 'r' AND oid IN (SELECT inhrelid FROM pg_inherits)
             THEN CASE WHEN relispartition THEN 'PARTITION OF' ELSE 'INHERITS' END END,
        CASE WHEN relrowsecurity OR relforcerowsecurity THEN 'ROW LEVEL SECURITY' END,
        'OF ' || nullif(reloftype, 0)::regtype,
        CASE WHEN reltablespace <> 0 THEN 'TABLESPACE' END]) clause
    WHERE clause IS NOT NULL
  UNION ALL
    SELECT 'pg_type'::regclass, oid, CASE WHEN typtype IN ('r', 'm') THEN 'AS RANGE' ELSE 'INPUT, OUTPUT' END
    FROM user_type WHERE typtype NOT IN ('e', 'd', 'c')
  UNION ALL
    SELECT 'pg_proc'::regclass, oid, CASE prokind WHEN 'a' THEN 'AGGREGATE' ELSE 'WINDOW' END
    FROM user_routine WHERE prokind NOT IN ('f', 'p')
  UNION ALL
    SELECT 'pg_constraint'::regclass, oid, 'NOT VALID' FROM pg_constraint
    WHERE NOT convalidated AND (contype = 'n' OR contypid <> 0)
  UNION ALL
    SELECT 'pg_rewrite'::regclass, oid, NULL FROM pg_rewrite
    WHERE rulename <> '_RETURN' AND ev_class IN (SELECT oid FROM user_class)
  UNION ALL
    SELECT 'pg_largeobject'::regclass, oid, NULL FROM (SELECT oid FROM pg_largeobject_metadata LIMIT 1) first
  UNION ALL
    SELECT 'pg_extension'::regclass, oid, 'pg_extension_config_dump' FROM pg_extension WHERE extconfig IS NOT NULL
  UNION ALL
    -- Objects of any other catalog; those of initdb have lower numbers.
    SELECT classid, objid, NULL FROM (
        SELECT classid, objid FROM pg_depend
        UNION SELECT classid, objid FROM pg_shdepend
        WHERE dbid = (SELECT oid FROM pg_database WHERE datname = current_database())
    ) dependent
    WHERE objid >= 16384
      AND classid::regclass::text NOT IN (
          'pg_class', 'pg_type', 'pg_proc', 'pg_constraint', 'pg_attrdef', 'pg_trigger', 'pg_rewrite',
          'pg_namespace', 'pg_extension', 'pg_default_acl', 'pg_largeobject', 'pg_amop', 'pg_amproc')
      AND (classid, objid) NOT IN (SELECT * FROM extension_member)
) unsupported
ORDER BY 1
