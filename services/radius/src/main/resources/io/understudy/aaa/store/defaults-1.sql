-- Brings a site of 1.1.0 or earlier to the defaults of a new one.

-- All rules apply to running sessions. A change that was withheld from a session stays so, and
-- applies from its next login.
UPDATE understudy_session_site SET upgraded = false;
UPDATE understudy_session_state SET granted = requested, action = 'NONE' WHERE action = 'WITHHELD';

-- A group without a condition does not hide its members' later groups. One with imported members
-- keeps the meaning that it had in FreeRADIUS.
INSERT INTO radgroupreply (groupname, attribute, op, value)
SELECT groupname, 'Fall-Through', '+=', 'Yes' FROM (
    SELECT groupname FROM radgroupcheck UNION SELECT groupname FROM radgroupreply
    EXCEPT SELECT groupname FROM radgroupreply WHERE lower(attribute) = 'fall-through'
    EXCEPT SELECT groupname FROM radgroupcheck
        WHERE btrim(op) NOT IN (':=', '=', '+=') OR attribute = 'Users-File-Entry'
    EXCEPT SELECT groupname FROM radusergroup JOIN radcheck USING (username)
        WHERE attribute = 'Exact-User-Name') hiding
ORDER BY groupname;

-- The realms with which local users have logged in. Certificates may have them too.
CREATE TABLE IF NOT EXISTS understudy_realm AS
SELECT DISTINCT lower(realm) AS name
FROM (SELECT DISTINCT username FROM radpostauth WHERE reply = 'Access-Accept') accepted,
    unnest(ARRAY[substring(username FROM '.@([^@\\]+)$'), substring(username FROM '^([^\\]+)\\')]) realm
WHERE realm IS NOT NULL
    AND NOT EXISTS (SELECT FROM radcheck c WHERE c.username = accepted.username)
    AND regexp_replace(username, '^[^\\]*\\|@[^@]*$', '', 'g')
        IN (SELECT username FROM radcheck UNION SELECT username FROM radusergroup);

-- Makes the servers read the small tables again.
UPDATE nas SET shortname = shortname;
