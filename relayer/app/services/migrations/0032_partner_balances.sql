-- Marks a site that kept joint books without partners' balances. The web app replaces the 0 with the chain's time.
INSERT INTO books_settings (grp, name, value)
SELECT '', 'balances-since', '0' WHERE EXISTS (SELECT 1 FROM registers);
