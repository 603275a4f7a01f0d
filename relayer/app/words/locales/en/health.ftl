# Health checks, for the host. `checkup-NAME` is the title of the check NAME.

## Clock

checkup-clock = Clock
clock-right = It is { $now }.
clock-jumped = This computer's clock has jumped, and says { $now }. The site has been paused since { $last }, so that no vote ends at the wrong time.
clock-long-gap = This computer's clock says { $now }, more than a day after the site last ran ({ $last }), and no time server confirms it. The site is paused, so that no vote ends at the wrong time.
clock-paused-remedy = If the time is wrong, correct it, and the site continues by itself. If it is right, confirm it on the host's page or run `folkmoot site confirm-clock`.
clock-ahead = The site's records are ahead of this computer's clock: they reach { $last }, and the clock says { $now }. No deadline passes until then.
clock-ahead-remedy = If the computer's time is wrong, correct it. Otherwise run `folkmoot site clock`, which finds a backup from before the jump and lists what a restore loses.
clock-catching-up = The site is working through the deadlines that passed while it was down.
clock-catching-up-remedy = Wait a minute. If it takes longer, read the site's log.

## Mail

checkup-mail = Mail
outbox-off = This site sends no mail.
outbox-nothing-sent = Nothing has been sent since the site started.
outbox-last-sent = Working. Last message sent: { $at }.
outbox-unreachable = The mail server can't be reached.
outbox-no-encryption = The mail server offers no encryption, or its certificate isn't valid. On a network that you trust, you can turn encryption off in the mail settings, or add ?tls=none to mail_server.
outbox-password = The mail server refused the password or the user name.
outbox-sender = The mail server refused the sender's address.
outbox-rate-limit = The mail server limits how fast this site may send.
outbox-daily-quota = The mail account has reached its daily limit.
outbox-pace = The site has reached the sending limit that the host has set.
outbox-notices-first = Reminders and security warnings go first.
outbox-message-refused = The mail server refused this message.
outbox-delayed = Email is delayed at the moment.
outbox-detail = Details: { $detail }.
outbox-since = It began: { $since }. Details: { $detail }.
outbox-refusing = { $count ->
        [one] The mail server refused the last message. Details: { $detail }.
       *[other] The mail server refused the last { $count } messages. Details: { $detail }.
    }
outbox-unsent = { $count ->
        [one] The mail server hasn't accepted the mail for { $count } recipient. Details: { $detail }.
       *[other] The mail server hasn't accepted the mail for { $count } recipients. Details: { $detail }.
    }
outbox-waiting = { $count ->
        [one] { $count } message is waiting.
       *[other] { $count } messages are waiting.
    }
outbox-remedy-fault = Check the mail settings, on the host's page or with: folkmoot site mail set. Waiting mail then goes out by itself.
outbox-remedy-limit = Waiting mail goes out by itself once the limit has passed. To send more, ask your mail provider to raise the limit.
outbox-remedy-refusing = Send a test message, and ask your mail provider whether this account may send from the site's address.
page-host-mail = Mail
host-mail-settings = Settings
submit-mail-settings = Check and save
mail-settings-saved = The mail server accepted these settings. They are saved and in use. Now send a test message, because some servers refuse only a real one.
mail-test-heading = Send a test message
submit-test-mail = Send
mail-test-sent = The mail server accepted a message for { $address }. Check that it arrives, and isn't marked as spam.
mail-test-subject = A test message from Folkmoot
mail-test-body = The mail settings of this site work:

## Databases

checkup-databases = Databases and disk
stored-intact = No file is lost or damaged.
stored-intact-with-room = No file is lost or damaged. Free space: { $free }.
stored-missing = { $place } is missing or empty.
stored-damaged = { $place } is damaged ({ $detail }).
stored-foreign = { $place } is not the one that this site last used or was restored with.
stored-older = { $place } is an older copy, and lacks data that this site has stored.
stored-no-postgres = The data of { $place } is in PostgreSQL, but no setting names that database.
stored-unreadable = { $place } can't be read ({ $detail }).
stored-remedy-chain = Stop the site, and restore a backup with `folkmoot restore`. Nothing else can bring the chain back.
stored-remedy-pages = Stop the site, and restore a backup with `folkmoot restore`. Only if you have none, run `folkmoot site rebuild pages`, which gives up the lost names, private texts and comments.
stored-remedy-commons = Stop the site, and restore a backup with `folkmoot restore`. Only if you have none, run `folkmoot site rebuild commons`, which gives up the lost shared resources.
stored-remedy-settings = Correct site.toml, or take it from a backup with `tar -xzf BACKUP site.toml`. If you have none, run `folkmoot site rebuild settings`.
stored-remedy-keys = Take the keys from a backup with `tar -xzf BACKUP keys`. If they or their passphrase are lost, run `folkmoot site rebuild keys`.
stored-remedy-relayer = Stop the site, and run `folkmoot site rebuild relayer`. You need no backup: only receipts and waiting votes are lost.
stored-remedy-journal = Stop the site, and run `folkmoot site rebuild journal`. You need no backup, and nothing is lost.
stored-remedy-postgres = Check that `postgres` in relay.toml, or FOLKMOOT_POSTGRES, names this site's current database.
stored-remedy-unreadable = Check that the disk has room, that the site's user may write there, and that any database server is running.
stored-remedy-disk = Free some space. Members can't vote or post while the disk is full.

## Registers

checkup-registers = Private groups
registers-complete = No private group has lost its names and texts.
registers-missing = This site doesn't have the names and private texts of { $groups }. Only members can see these groups.
registers-missing-remedy = Restore a backup, or ask each group to import its archive.

## Votes of partners on other sites

checkup-partner-votes = Partners' votes
partner-votes-agree = No vote from another site has failed its check in the last 30 days.
partner-votes-differ =
    { $count ->
        [one] A vote from another site has failed its check.
       *[other] { $count } votes from other sites have failed their check.
    } Proposal { $proposal } with { $site }: { $reason }
partner-votes-remedy = Tell the groups concerned, and ask the other site's host. `folkmoot verify` checks a vote that a member has downloaded from the proposal's page.

## Links with other sites

checkup-links = Link with another site
link-health-offered = Connection { $link } with { $site } is waiting for both groups to agree.
link-health-linked = Connection { $link } with { $site }.
link-health-ended = Connection { $link } with { $site } has ended.
link-health-heard = Last heard from: { $at }.
link-health-never-heard = The other site hasn't been heard from yet.
link-health-waiting =
    { $count ->
        [one] 1 message has been waiting since { $since }.
       *[other] { $count } messages are waiting, the oldest since { $since }.
    }
link-health-off = Connections with other sites are switched off.
link-health-blocked = That site is blocked.
link-health-unreachable = Neither site reaches the other: { $detail }.
link-health-refused = The other site refuses this site's messages: { $detail }.
link-health-partner-remedy = This site keeps trying, and no message is lost. If it lasts, contact the other site's host. Other sites, on the host's page, names the connection's groups.
link-health-own-conflict = The other site has messages from this site that this site doesn't know. This site was rolled back, or is running twice.
link-health-own-conflict-remedy = Make sure that only one copy of this site runs. Then start a new epoch under Other sites on the host's page, or run `folkmoot site links new-epoch { $link } --key relayer`.
link-health-partner-conflict = The other site has sent messages that contradict each other, so the connection has stopped.
link-health-partner-conflict-remedy = Ask the other site's host to start a new epoch for the connection.
link-health-no-key = A message needs the signature of { $accounts }, and this site lacks the key.
link-health-no-key-remedy = Run the site with one of those keys, such as the spare, until the message is signed.
link-health-local = This site can't do its part: { $detail }.
link-health-local-remedy = Correct the cause. The site tries again by itself.
link-health-skew = The two sites' clocks differ by { $difference }.
link-health-skew-remedy = Correct this computer's clock, or tell the other site's host. Each site judges deadlines by its own clock.

## Backups

checkup-address = Address
address-pending = No request has reached the site at its new address, { $url }. Members keep using the current one.
address-remedy-pending = Have your proxy serve that name too, and open it in a browser. To correct the name or call off the change, name the right address: folkmoot site address URL
address-unreached = Since the site was restored, no request has reached it at { $urls }.
address-remedy-unreached = Have your proxy serve each such name and pass on the Host header, and open it in a browser. If the site has a new name, run: folkmoot site address URL

checkup-backups = Backups
backups-off = Daily backups are off.
backups-under-way = Today's backup is being made or checked.
backups-last = Last backup: { $time }, { $size }. It was read again to check it.
backups-failed = Today's backup failed: { $detail }
backups-failed-remedy = Fix the cause. The site tries again every hour, and keeps the older backups until then.
problem-backup-not-made = No backup was made.

## Off-site copies

checkup-offsite = Off-site copy
offsite-no-groups = The site has no group yet, so there is nothing to copy.
offsite-no-code = You have no restore code, so no copy can leave this server. If the server is lost, so is everything on it.
offsite-remedy-no-code = Choose “Save a restore code” on the host's page. If you can't open that page, run: folkmoot site host-link
offsite-code-not-held = The site has been restored or has a new host, so you may not have the code that opens its copies.
offsite-remedy-code-not-held = Choose “Check my code” on the host's page. If you don't have the code, replace it.
offsite-none = No complete copy for your restore code has left this server yet.
offsite-last = The last complete copy left this server on { $time }.
offsite-unchanged = Nothing has changed since then.
offsite-under-way = This week's copy is being emailed to you.
offsite-remedy-no-mail = Download a complete copy from the host's page each week. To get it by email instead, choose “Get an email when your site needs you” there.
offsite-remedy-without-files = The copy that was emailed to you lacks the attached files, which made it too large. Download a complete copy from the host's page each week.
offsite-remedy-too-large = The site is too large to email, because a copy has more than 10 MB. Download a complete copy from the host's page each week.
offsite-remedy-not-sent = This week's copy couldn't be emailed. Download a complete copy from the host's page.
