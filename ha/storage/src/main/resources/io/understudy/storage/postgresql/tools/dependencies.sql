-- Pairs of descriptions: an object of definitions.sql, and one that must be created before it.
, part AS (
    -- Maps each catalog entry to the object whose statement creates it.
    SELECT 'pg_class'::regclass AS classid, oid AS objid, 'pg_class'::regclass AS owner_class, oid AS owner
    FROM user_class WHERE relkind IN ('r', 'v')
  UNION ALL
    SELECT 'pg_type'::regclass, unnest(ARRAY[t.oid, typarray]), 'pg_class'::regclass, c.oid
    FROM user_class c JOIN pg_type t ON t.oid = reltype WHERE relkind IN ('r', 'v')
  UNION ALL
    SELECT 'pg_type'::regclass, unnest(ARRAY[oid, typarray]), 'pg_type'::regclass, oid FROM user_type
  UNION ALL
    SELECT 'pg_class'::regclass, typrelid, 'pg_type'::regclass, oid FROM user_type WHERE typtype = 'c'
  UNION ALL
    SELECT 'pg_proc'::regclass, oid, 'pg_proc'::regclass, oid FROM user_routine
  UNION ALL
    SELECT 'pg_rewrite'::regclass, oid, 'pg_class'::regclass, ev_class FROM pg_rewrite
  UNION ALL
    SELECT 'pg_constraint'::regclass, oid, 'pg_type'::regclass, contypid FROM pg_constraint WHERE contypid <> 0
  UNION ALL
    SELECT 'pg_attrdef'::regclass, d.oid, 'pg_class'::regclass, adrelid
    FROM pg_attrdef d JOIN user_column ON (adrelid, adnum) = (attrelid, attnum) WHERE attgenerated <> ''
), target AS (
    -- A sequence needs nothing, not even the table that owns it, but may be needed.
    SELECT * FROM part
  UNION ALL
    SELECT 'pg_class'::regclass, oid, 'pg_class'::regclass, oid FROM user_sequence
)
SELECT DISTINCT pg_describe_object(part.owner_class, part.owner, 0),
                pg_describe_object(target.owner_class, target.owner, 0)
FROM pg_depend d
JOIN part ON (part.classid::oid, part.objid) = (d.classid, d.objid)
JOIN target ON (target.classid::oid, target.objid) = (d.refclassid, d.refobjid)
WHERE (part.owner_class, part.owner) <> (target.owner_class, target.owner) AND d.objid >= 16384
ORDER BY 1, 2
