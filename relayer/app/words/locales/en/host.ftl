# The host's pages, and what members see of a suspension.

## Access

page-host = Your site
page-other-sites = Other sites
host-federation-on = Groups here can work with groups on other sites.
host-federation-off = Work with other sites is switched off.
host-federation-change = Switch this on or off, or block a site
host-all-sites = All other sites
host-federation-effects = While this is off, no group can start working with another site. Votes to and from existing partners wait, and may miss their deadlines.
submit-federation-off = Switch off
submit-federation-on = Switch on
host-group-is-copy = A copy of a group on { $site }
host-site-links = Connections
host-link-between = { $own } with { $partner }
host-new-epoch-about = Make sure that only one copy of this site runs. Then start a new epoch, which tells the other site to continue from here.
submit-new-epoch = Start a new epoch
host-key-stolen = Was this site's key stolen?
host-revoke-about = If a thief replaced this site's key on the connection in the last 7 days, you can still end the connection. The groups must then pair again.
submit-revoke-site-link = End the connection
problem-link-unchanged = The other site refused this or couldn't be reached, so the connection is unchanged.
host-block-site = Block a site
field-blocked-site = The site's address
hint-blocked-site = Such as spam.example.org. This site then neither calls it nor accepts anything from it.
submit-block-site = Block
host-blocked-sites = Blocked sites
host-unblock = Unblock
problem-set-in-file = The site's settings file decides this, so it can't be changed here.
page-become-host = Become this site's host
submit-become-host = Become the host
host-link-sign-in = Sign in with the passkey that you want to use as the host, or create one.
host-link-signed-in = The sign-in method that you are signed in with will open the host's page from now on.
host-other-key = If you are the host, sign in with the passkey that you use for this page.
problem-host-only = This page is for the site's host. To get access, run this on the server: folkmoot site host-link
problem-host-link = This link has expired or was already used. To make a new one, run this on the server: folkmoot site host-link

## Health

host-health = Health
host-warning = Your site needs you: { $subject }
host-gets-warnings = As the host, you also get an email whenever your site has a problem, whichever options you choose here.
host-unreachable = However, your site can't email you yet if that changes.
host-no-mail = Get an email when your site needs you
host-all-well = Nothing needs you.
host-problems = { $count ->
        [one] One thing needs you.
       *[other] { $count } things need you.
    }
host-level-ok = OK
host-level-warning = Warning
host-level-failing = Failing
host-clock-question = Is the date above right?
host-clock-effect = If you confirm it, every vote and invitation that is due by then ends. Only restoring a backup can undo that.
submit-confirm-clock = Confirm the date and continue

## Backups

host-no-backups = There are no backups yet.
host-older-backups = Older backups
host-backup-checked = Checked
host-backup-damaged = Damaged
host-backup-made = The backup was made and checked.
host-backups-about = These backups are in the folder “backups” on the server, so they are lost with it.
submit-back-up-now = Back up now

## Off-site copies

offsite-about = If this server is lost, a copy and your restore code bring the site back on another one. A copy is encrypted, so you can keep it anywhere. Keep your two newest copies, and the newest complete one. Delete the rest, because they still have data that members have erased.
offsite-go = Go to copies
offsite-not-ready = The copy is still being made. Wait a few minutes, and choose “Download a complete copy” again.
submit-download-copy = Download a complete copy
offsite-mail-subject = The weekly copy of your site
offsite-mail-about = The attached file is an encrypted copy of { $site }. Keep it in case the server is lost.
offsite-mail-incomplete = { $count ->
    [one] The copy was too large, so it leaves out 1 attached file. Download a complete copy from the host's page.
   *[other] The copy was too large, so it leaves out { $count } attached files. Download a complete copy from the host's page.
    }
offsite-mail-code = It opens with the restore code that was saved on { $day }, which ends in { $ending }. To restore the site, install Folkmoot on a new server and run:
offsite-mail-delete = Keep your two newest copies, and the newest complete one. Delete the rest, because they still have data that members have erased.
problem-file-gone = This file is no longer on the site. It may have been lost when the site was restored, so ask its author for it.
page-restore-code = Restore code
restore-code-about = If this server is lost, you need this code and a copy of the site to bring everything back. The site emails you an encrypted copy each week, or asks you to download one.
restore-code-replaces = This code replaces your present one once you have entered it. Earlier copies still open only with the earlier code, so keep that until you have a new copy.
restore-code-yours = Your restore code
restore-code-keep = Save it in a password manager, or write it down. Don't keep it on the server or in your email. The site can't show it again.
restore-code-copy = Copy the code
restore-code-copied = Copied
submit-code-saved = I have saved it
restore-code-enter = Enter the code from the place where you saved it, to check that it is right.
field-restore-code = Restore code
hint-restore-code = Spaces, line breaks and capital letters don't matter.
fault-restore-code-length = A restore code has { $length } characters after { $prefix }, and this one has { $count }. Check that you have entered all of it, and nothing else.
fault-restore-code-mistyped = This code has a typing error. Compare it with the one that you saved.
fault-restore-code-other = This is a different code from the one that was just shown. Enter that one, or get a new code.
fault-restore-code-replaced = This isn't the code that the site uses. It may be an earlier one. Enter the code that is in use, or get a new code.
restore-code-new = I don't have it. Get a new code
submit-use-restore-code = Use this code
submit-check-restore-code = Check the code
restore-code-in-use = The restore code in use was saved on { $day }, and ends in { $ending }.
restore-code-accepted = The code is right. New copies open with it.
restore-code-save = Save a restore code
restore-code-check = Check my code
restore-code-replace = Replace the code

## Groups

host-no-groups = There are no groups yet.
host-manage = Manage
host-kilobytes = { $count } kB
host-megabytes = { $count } MB
host-storage-about = Sizes count each group's names, texts and files. This page doesn't let you read them.
host-group-suspended = Suspended
host-group-dropped = Removed
host-suspension = Suspension
host-suspension-stops = A suspended group and its subgroups can't propose, vote, comment or invite, and visitors can't open their pages. The founder can't create another group.
host-suspension-keeps = Members can still read everything, and download or erase their data. Deadlines keep running. A vote that is cut short counts only if its result was certain.
host-suspension-partners = Its partners see that it is suspended. Their joint decisions count only if its vote couldn't have changed the result.
host-suspension-reviews = This group oversees { $groups }. While it is suspended it can't review their payments, so those aren't made.
submit-suspend-group = Suspend this group
submit-lift-suspension = Lift the suspension
host-hand-over = Hand over its data
host-hand-over-about = The group's secretary can download its archive, even during a suspension.
host-hand-over-command = Create the archive on the server instead
host-delete = Delete its data
host-delete-about = This permanently deletes the group's member list, private texts, discussions, files and bank details. Its record of votes and amounts stays. Your backups keep the data until they are replaced, and your off-site copies until you delete them.
field-confirm-group = Type the group's name to confirm
fault-confirm-group = Type the name exactly as it appears above.
submit-delete-group-data = Delete the data permanently
host-data-deleted = The group's data has been deleted.
problem-group-not-suspended = Suspend the group first, and give its members time to download their data.
problem-group-dropped = This group is in the setting dropped_groups. To bring it back, remove it there and restart the site.
problem-parent-suspended = This is a subgroup of a suspended group. Lift that group's suspension first.

## Founders

host-another-group = Host another group
host-link-about = The link lets one person create a group here. It gives no access to your settings.
field-link-for = Who is it for?
submit-create-founder-link = Create a founder's link
host-link-created = Send this link to the founder
host-link-once = Copy it now. It won't be shown again.
host-link-copy = Copy link
host-unused-links = Unused links
host-link-unnamed = Link { $id }
host-link-until = Works until { $day }
host-founders = Founders
host-founder-you = You
host-founder-of = A member of { $groups }
host-founder-no-group = Somebody without a group
host-founder-active = Can create groups without a link
host-founder-revoked = Revoked
host-founder-restore = Restore
problem-founder-link-gone = That link has already been used or revoked.
problem-founder-unknown = That founder isn't on the list.

## For members

suspended-notice = The site's host has suspended this group, so nobody can propose, vote or comment. You can still download or erase your data.
suspended-archive = Download the group's archive
suspended-partner = The site's host has suspended { $name }, so it can't vote or record payments for now.
problem-group-suspended = The site's host has suspended the group, so this isn't possible for now. Members can still download or erase their data.
problem-founder-suspended = You can't create a group here while one of your groups is suspended. Contact the site's host.
