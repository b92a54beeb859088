-- The encoding of the device's text; null for UTF-8.
ALTER TABLE understudy_device ADD COLUMN encoding text;
