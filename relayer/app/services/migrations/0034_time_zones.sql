-- Gives each group's books the time zone that most of its subscribers have.
INSERT INTO books_settings (grp, name, value)
SELECT grp, 'time-zone', '"' || zone || '"' FROM (
    SELECT grp, (
        SELECT zone FROM subscriptions
        WHERE zone != 'UTC' AND subscriptions.groups LIKE '%' || registers.grp || '%'
        GROUP BY zone ORDER BY count(*) DESC, zone LIMIT 1
    ) AS zone FROM registers
) AS zones WHERE zone IS NOT NULL;
