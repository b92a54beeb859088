-- What radius.session-enforcement=auto stands for. A site that had sessions before they followed
-- the rules keeps enforcing quotas only. Version 1.1 reads the column upgraded.
ALTER TABLE understudy_session_site ADD COLUMN IF NOT EXISTS enforcement text NOT NULL DEFAULT 'all';
UPDATE understudy_session_site SET enforcement = 'quotas' WHERE upgraded;
