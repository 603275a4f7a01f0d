## What members read about content that hasn't crossed between sites

remote-gap-title = Something from { $group } is missing here
remote-gap-unreadable = This site needs an upgrade to read some of what { $group } has sent. Until then, proposals may be missing and amounts may be out of date. Nothing is lost. Please tell this site's host.
remote-gap-no-room = This site has no room for some of what { $group } has sent, so receipts, comments or proposals are missing here. Ask that group to send them another way, and tell this site's host.
remote-gap-unknown-statement = The site of { $group } sent a vote or a request that this site couldn't read in full. Ask this site's host to upgrade, and ask that group what it sent.
remote-gap-unreadable-there = The site of { $group } needs an upgrade to read some of what was sent from here. Until then, its members may miss proposals or see old amounts.
remote-gap-no-room-there = The site of { $group } has no room for some of what was sent from here, so its members miss receipts, comments or proposals.
remote-gap-outdated = The site of { $group } needs an upgrade to Folkmoot { $minimum } or later. Votes and comments still reach it, but joint payments and special rules must wait. Ask that group to tell its host.
payee-erased = A member
problem-payments-need-newer-partner = Joint payments must wait until every partner's site is up to date. Ask this group's host to upgrade, and then try again:
problem-receipt-not-arrived = This receipt isn't on this site. If it comes from another site, it may still be on its way, so try again later.

## The books of a venture that the group has left

former-books-link = Read your group's copy of the books
former-books-title = Our copy of the books of { $venture }
former-books-about = These are the books up to the day on which { $group } left, and the later lines that concern it.
table-former-books = Income and payments
none-former-books = The venture had no income or payments.
col-former-purpose = What for
col-former-in = Money in
col-former-out = Money out

## What the host reads

link-health-release = The other site runs release { $release }.
link-health-outdated = Partners need release { $minimum } or later, and that site is older. Votes still cross, but joint payments, the books and special rules wait until it is upgraded.
link-health-unreadable = Items that this release can't read: { $count }.
link-health-unreadable-remedy = Upgrade this site. It then reads those items.
link-health-over-quota = Items that exceed this connection's storage limits: { $count }.
link-health-refused-items = Items that were refused as invalid or late: { $count }.
link-health-unknown-statement = A signed message couldn't be read in full: { $at }.
link-health-unknown-statement-remedy = Upgrade this site, which then reads the message again. A refused share or request for a vote must be sent again.
link-health-unreadable-there = Items that the other site can't read: { $count }.
link-health-unreadable-there-remedy = Ask the other site's host to upgrade it.
link-health-over-quota-there = Items for which the other site has no room: { $count }.
link-health-refused-items-there = Items that the other site refused as invalid or late: { $count }.
