## Privacy

private-text = (private or erased)
member-number = Member { $seat }
page-members-only = For members only
page-former-partner = Your group has left
problem-private-text = Nothing was sent, because it would have published a text that the group keeps private.
problem-members-only = Only members of this group can see this page. Sign in to continue.
former-partner = { $group } has left { $venture }, so you can no longer open its members-only pages. Your group's own votes are still under its proposals.
former-partner-refund = See what your group is still owed
problem-account-frozen = You can't do this until your account's recovery is completed or cancelled.
problem-secretary-only = Only the member who keeps the member list can do this. That is usually the secretary.
problem-voting-members-only = Only members with a vote can do this.
problem-own-members-only = Only this group's own members can do this, and not those of its partners.
page-privacy = Privacy
created-for-others = The groups have been created. Only their members can see them, so ask those members to sign in and agree to the partnership.
field-privacy = Who can see the group?
privacy-members = Members only
privacy-names = Anybody, without names
privacy-public = Anybody, with names
privacy-about-members = Only members can read the group's pages. Names, proposals and reasons stay on this site.
privacy-about-partners = The members of its partners count as members here. Partners see each other's name, result and totals, but no internal discussion and no member list.
privacy-about-names = Anybody can read the proposals, permanently. Only members see names; others see member numbers.
privacy-about-public = Anybody can read the proposals and the members' names, permanently.
privacy-on-chain = Public permanently
privacy-on-chain-lead = Decisions are kept in a public record, so that nobody can change them afterwards. Anybody can read this from it:
privacy-record = Kept permanently
privacy-record-lead = Decisions are kept in a permanent record, so that nobody can change them afterwards. Only the site's host and those who can read the group's pages can read this from it:
privacy-record-others = What the group sends to another group, such as its vote or a payment, can also be read there. A group that it invites sees its name and rules. Former members keep what they have downloaded.
download-chain = Download the permanent record to check it
privacy-chain-names = Members' names
privacy-chain-texts = The titles and descriptions of proposals, and the reasons for votes
privacy-chain-group = The group's name, its rules, its roles with their duties, and its documents' fingerprints and the names that are marked as public
privacy-chain-votes = Each member number with its keys, dates and roles, and how it voted. A key that is used in two groups shows that both members are one person
privacy-chain-money = The amount and time of every payment and of all income
privacy-chain-others = Whatever the group proposes in a public joint group, the names and rules of its committees, its decisions about shared resources, and anything that a program sends without signing in to this site
privacy-on-site = Kept on this site
privacy-on-site-about = Discussion, receipts and payees' names are for members. Your email address is for the person who invited you, and for whoever keeps the member list. That is the secretary or a membership officer. Without either, it is the member who last invited people, or every voting member if there is no such member. Every voting member sees the address in a request to join. Bank details are for the treasurer. Members of this group's member groups, and of groups that it oversees or is overseen by, can read the pages, receipts and payees' names too. Anybody with its link can see the logo.
privacy-host = The site's host can read all of it. After it is erased, it stays in the server's backups for about two weeks, unless the host keeps them for longer. It also stays in the encrypted copies that the host gets by email or downloads each week, until the host deletes those. If the site is restored from an earlier backup or copy, erased data comes back, and every page asks you to erase it again.
download-register = Download the member list
problem-may-not-propose = This group's rules don't let you make proposals. Ask a member with a vote to propose it.
problem-signer-only = Only the member who prepared this can open it. Sign in as that member.
problem-unsigned-quota = You have prepared too much without signing it. Sign what you need, and delete the drafts that you don't need. Then choose “Discard unsigned data” under “Your data” on your account page.
public-field = Public: anybody can read this, even outside the group.
public-document-name = Public, unless you choose a document type above: anybody can read a document's name, even outside the group.
public-concern = Public, unless the group that it's about is also for members only.
download-private-texts = Download the private texts, to verify them
table-register = Member list
page-my-data = Your data
my-data-lead = Download or erase what this site holds about you. You can do this after leaving a group too.
download-my-data = Download your data
discard-unsigned-what = You have prepared texts or receipts here without signing them. Other members can't read them. Discarding deletes them all.
unsent-order-loses-texts = This also deletes the texts and the receipt of any proposal or payment that you have signed, but not yet sent to this site.
submit-discard-unsigned = Discard unsigned data
unsigned-discarded = Your unsigned data has been discarded.
erase-open = Erase your data from this group
erase-what = This erases your current and former names, email address, bank details, comments, drafts, files, questions, answers to polls, reasons for votes, objections and statements as a candidate. It stops this group's emails to you. It can't be undone. Others will see only your member number. If the group still owes you a payment, wait until it has arrived, because the treasurer needs your bank details.
erase-in-joint-groups = It also erases what you wrote in joint groups' discussions as a member of this group. A poll that you asked is deleted with its answers.
erase-in-commons = It erases your profile for shared resources too. Your offers, bookings and disputes stay.
erase-stays-heading = These stay:
erase-stays-decisions = Your votes and proposals, the totals of closed polls, polls on candidates, and a logo that you added
erase-stays-books = The group's books, with receipts and the last bank statement, which may name you
erase-stays-minutes = Meetings and their minutes, and whatever others wrote about you
erase-stays-mail = Your email address, if you also get emails about another group
erase-stays-membership = Your membership, if you are a member, and the list of devices on which you are signed in
erase-stays-backups = Copies in the host's backups, in the host's weekly encrypted copies and in downloaded archives, until those are deleted
erase-stays-unattributed = Texts that this site can't trace to you: some old objections to nominations and, for an hour, a form that you sent while signed out in another browser
erase-before-import = This site hasn't imported the group's member list. Erase your data on the group's own site, and here after any import.
erase-name-is-public = This group put your name on the public record, where it can't be erased.
submit-erase-data = Erase permanently
data-erased = Your data has been erased.

## Inviting

do-invite = Let { $seat } invite people, { $count } at most
do-cancel-invitations = Cancel the unused invitations of batch { $batch }
propose-cancel-invitations = Cancel unused invitations
field-batch = Invitations
batch-label = Batch { $batch }: { $count } from { $inviter }
count-people = { $count ->
        [one] { $count } person
       *[other] { $count } people
    }
invite-title = { $count ->
        [one] Invite { $count } new member
       *[other] Invite { $count } new members
    }
invite-title-listed = { $count ->
        [one] Invite { $count } member to the site
       *[other] Invite { $count } members to the site
    }
invite-title-mixed = Invite { $count } new and existing members
invite-title-people = { $count ->
        [one] Invite { $count } person
       *[other] Invite { $count } people
    }
invite-summary = { $count ->
        [one] { $inviter } invites { $count } person, who joins without another vote
       *[other] { $inviter } invites { $count } people, who join without another vote
    }
remove-summary = Remove { $name } from the group
appoint-summary = Give { $name } the role { $role }
field-invitees = People to invite
hint-invitees = One person per line: their name and email address. You can paste cells straight from a spreadsheet.
or-upload-list = Or upload a spreadsheet or contacts file
submit-invite = Review the list
invite-by-vote = The group votes once on the whole list. You then send everybody a link.
invite-by-office = The { $office } can admit up to { $people }, and members have a week to appeal. The members vote on a longer list. You then send everybody a link.
invite-as-officer = As the membership officer, you approve the list yourself. You then send everybody a link.
act-invite = Approve invitations
admit-one-by-one = Admit people one at a time
fault-no-list = Paste a list, or choose a file.
fault-all-invited = Everybody on this list is a member or has been invited already.
review-title = Check the list
review-continue = Continue
review-new = New
review-known = Members or invited already
review-count-repeated = Look repeated
review-count-lapsed = Look lapsed
review-absent = Members who aren't on this list
field-invite-anyway = Invite these people anyway?
hint-invite-anyway = They are left out unless you tick them. Somebody who joins twice gets two votes.
review-member = Already a member.
review-invited = Already invited.
review-lapsed = The list says { $cell }, so the membership seems to have ended.
review-lapsed-member = The list says { $cell }, but this person is still a member.
review-name-of-member = May be { $name }, who is already a member.
review-name-of-invited = May be { $name }, who is already invited.
review-name-of-row = May be { $name } in row { $row }.
review-address-of-row = Has the same email address as { $name } in row { $row }.
review-address-of = Has the same email address as { $name }, who is already a member or invited.
review-address-known = Has the same email address as somebody who is already a member or invited.
fault-invitee-email = Enter a full email address, such as ann@example.org.
fault-invitee-weight = An invited member has one vote. The group can change that after they have joined.
fault-invitee-twice = This person is in the list twice.
fault-invitee-wallet = Some rows have a wallet. Leave that column out, or use “Add a member” for them.
fault-encoding = The characters on line { $line } can't be read, because the file isn't in UTF-8. Save it as “CSV UTF-8” and upload it again, or upload the workbook (.xlsx or .ods).
fault-founder-needed = Enter your name. You must be a member to invite people or to read a private group.
wizard-invited = Invited
wizard-waits = Proposals can start once most members have joined, or after { $time }.
waiting-for-founders = { $joined } of { $count } founding members have joined. Proposals can start once more than half have, or on { $day }.
waiting-for-voters = Waiting for { $names } to join. Proposals can start once { $needed ->
        [one] one more has
       *[other] { $needed } more have
    } joined.
waiting-for-invited = { $count ->
        [one] one invited member
       *[other] { $count } invited members
    }
waiting-abandoned = This group ended on { $day }, because too few of its founding members joined.
waiting-keeps-contributions = Until then, a member who leaves gets their contribution back. From { $day }, anyone can close the group, which returns every contribution.
need-send-invitations = Send the invitations
need-join-requests = People have asked to join
need-purpose = Propose the group's purpose
need-new-backup = Set up a new recovery code or guardians
backup-was-cleared = Any that you had ended with your recovery

## A batch of invitations

batch-progress = { $joined } of { $count } joined
batch-open = { $inviter } can send these invitations until { $day }. Each link works once, for 14 days.
batch-ended = These invitations have ended. To invite the others, make a new list.
waiting-for-link = { $count ->
        [one] { $count } person needs an invitation
       *[other] { $count } people need an invitation
    }
send-about = Each person gets a link of their own. You confirm once for all of them.
send-rest-on-paper = People without an email address need a printed invitation.
send-without-mail = This site sends no email, so print the invitations or copy their links. Each person gets a QR code of their own.
mail-invitations = { $count ->
        [one] Email { $count } invitation
       *[other] Email { $count } invitations
    }
act-mail-invitations = Email invitations
act-print-invitations = Print invitations
act-revoke-invitations = Revoke an invitation
print-ready = Your invitations are ready. This browser can show them for a day, or until you print others.
receipt-print = Open the invitations to print
open-to-print = { $count ->
        [one] Open { $count } invitation to print
       *[other] Open { $count } invitations to print
    }
print-how = Print this page and cut it up, or copy each link into a private message. Whoever has a link can join with it.
scan-to-join = Scan with your phone's camera to join
problem-nothing-to-print = This browser has no invitations to print. Go back, and print new ones.
problem-cannot-send-invitations = Only the inviter can send these invitations, before they end, and only if this site has the list.
problem-batch-unknown = This group has no invitations with that number.
problem-invitee-unknown = This person isn't on the list.
problem-nobody-to-invite = There is nobody to invite. Choose at least one person who isn't a member or invited already.
problem-revoke-needs-person = Choose the person whose link you want to revoke.
problem-site-sends-no-mail = This site sends no email. Print the links instead.
print-in-parts = This sheet comes in parts. Print each part, and then open the next.
more-join-requests = { $count ->
        [one] { $count } more request appears once you have answered these.
       *[other] { $count } more requests appear once you have answered these.
    }
invite-hands-over-register = The group has no secretary, so { $inviter } also takes over the member list, and can download every member's email address.
list-order-reveals = Some of this group's invitations were numbered in the order of their list, and those numbers are public. Somebody who knows who was invited and can guess that order, such as by name, can tell how those members vote. Secret ballots aren't affected. New lists are shuffled.
problem-already-joined = This person has already joined.
invitation-joined = Joined
invitation-not-sent = Not sent
invitation-inviter = Invited by { $name }
invitation-sending = Sending
invitation-waiting = Not sent yet
invitation-sent = Sent
invitation-printed = Link created
invitation-failed = Email failed
invitation-expired = Expired
invitation-revoked = Revoked
resend-or-revoke = Resend or revoke
send-new-link = Email a new link
print-new-link = Print a new link
revoke = Revoke
revoke-keeps-member = Revoking ends only the link. This member stays on the list, and owes any dues, until the membership is ended.
revoke-open-entry = Edit or end the membership
wrong-person = Wrong person?
wrong-person-about = If somebody else used this invitation, the group can remove that membership and invite the right person again.
undo-invitation = Undo an invitation that the wrong person used
who-could-claim = Who could use an invitation in somebody's place?
who-could-claim-about = Anybody who can read that person's email or printed code; the member who sends the invitations; and the site's host, if they have altered it. Links aren't stored, so a copy of the site's data isn't enough. The invited person would find their link used or replaced, and the group can undo it.

## Joining

page-join = Join
invitation-heading-plain = Your invitation
invitation-heading = { $inviter } invites you to join { $group }
mail-greeting = Hello { $name },
mail-invitation = { $inviter } invites you to join { $group } on Folkmoot, where its members discuss and vote. Open this link on the phone or computer that you want to use:
mail-invitation-code = If the page asks for an invitation code, paste this:
invitation-is-personal = This link is for you alone, so don't pass it on. It works once, until { $day }.
mail-invitation-unknown = If you don't want to join, ignore this email.
join-as = You will join as { $name }.
join-with-passkey = Join with a passkey
join-second-group = Are you in another group on this site? Then use the passkey that you already have, so that you see all your groups together.
join-has-account = You seem to have an account on this site already. Join with its passkey, so that you see all your groups together.
join-with-own-passkey = Join with my passkey
join-separately = Create a separate account
use-existing-passkey = I already have a passkey here
crypto-wallet-appears = If this browser has a wallet, such as MetaMask or Keplr, its button appears here.
join-name-private = Only members see your name. How your member number votes is public.
join-name-public = This group is public: your name and your votes will be public permanently.
join-mail = We'll email you when there is a vote. Every email has a link to stop that.
join-mail-to = We'll email you when there is a vote, at the address that you already use here: { $address }. Every email has a link to stop that.
join-no-script = Joining needs JavaScript, which keeps your link's secret in this browser.
joined-group = You have joined { $group }.
invitation-used = This invitation has been used. If that was you, sign in.
invitation-used-by-another = If it wasn't you, tell the person who invited you and another member now. The group can remove whoever used it, and invite you again.
invitation-closed = This invitation has expired or was withdrawn. Ask the person who invited you for a new one.
invitation-for-another = You are signed in as a member of this group already. If this invitation is for somebody else, sign out first, or open it on their own device.
invitation-link-incomplete = This link is incomplete. Some mail programs shorten links.
field-invitation-code = Invitation code
hint-invitation-code = Copy it from your invitation email, below the link. You can also paste the whole link.
use-invitation-code = Continue
invitation-link-replaced = This link has been replaced. Use the newest invitation that you received. If you got no other, tell the person who invited you and another member.
problem-invitation-signature = This link is incomplete or has been replaced. Open the newest invitation that you received.
problem-invitation-unknown = This link doesn't work. Ask the person who gave it to you for a new one.

## Asking to join

request-link = Let people ask to join
request-link-about = Put one link on your website or a poster. Requests appear on this page, and you invite them in batches.
request-link-on = Create the link
request-link-off = Turn the link off
scan-to-ask = Scan to ask to join
join-requests = Requests to join
invite-selected = Invite selected
decline-selected = Decline selected
ask-to-join-heading = Ask to join { $group }
submit-ask-to-join = Send request
ask-to-join-about = The group's members will see your name and email address.
ask-to-join-sent = Thank you. If the group agrees, you will get an invitation.
problem-too-many-join-requests = There have been too many requests. Try again tomorrow, or contact the group directly.
no-group-yet = You aren't a member of any group on this site yet. If you have been invited, open the link in your invitation.

## Preparing for a lost device

page-backup = In case you lose your device
set-up-backup = Set up
backup-lead = Your passkey is on this device. Set up one of these now, so that you can get back in without it.
backup-later = Not now, go to the group
backup-in-force = This is set up.
backup-from = Takes effect { $at }.
recovery-code = Recovery code
recovery-code-about = A code that you print or write down. It can get you back into this group, and can't vote or pay. It starts working after a week.
create-recovery-code = Create a recovery code
replace-recovery-code = Replace the code
recovery-sheet = Recovery code of { $name } for { $group }
recovery-code-keep = Keep this somewhere safe, away from your device. It is shown only once. To use it, go to
recovery-code-saved = I have saved it: activate it
act-save-code = Activate your recovery code
print = Print
recovery-code-no-script = Recovery codes need JavaScript, which keeps the code in this browser.
second-passkey = A second passkey
second-passkey-about = Add a passkey on another device or on a security key. It gets you back in without waiting.
guardians = Guardians
guardians-about = Two or three members who know your voice. Two of them together can let you back in. Without guardians, the group votes on it.
choose-guardians = Choose guardians
field-guardian-1 = First guardian
field-guardian-2 = Second guardian
field-guardian-3 = Third guardian
submit-name-guardians = Save guardians
fault-guardians = Choose at least two different members, or none.

## Getting back in

page-recover = Get back in
recover-lead = Your membership, roles and money stay yours. Getting back in takes at least a week, so that you can stop anybody who pretends to be you.
recover-first = First, create a new passkey on this device, or print a new voting card.
create-new-passkey = Create a new passkey
recover-by-members = Ask other members
recover-by-members-about = You get a short code, and read it to your guardians. If you have none, read it to any member, who can ask the group.
submit-ask-guardians = Get a short code
recover-read-code = Call or meet your guardians, and read them this code. If you have none, read it to any member, who can ask the group to vote. Each person opens People, chooses your name, and then “Restore access”. The code works for a week. Come back to this page afterwards.
problem-too-many-recovery-requests = Too many codes have been requested from this network this week. Try from another, such as your phone's data connection.
recover-by-code = Use your recovery code
use-recovery-code = Use the code
recovery-code-malformed = A recovery code has 12 groups of 5 letters and digits. Check that you typed all of it.
recovery-code-seat = Your membership
recovery-code-shared = More than one membership has this code. Choose yours. Any member of your group can tell you your number.
recovery-code-wrong = This code doesn't work. Check it for typing mistakes. A code stops working once it has been replaced or used.
recovery-code-early = This code is too new. It starts working { $at }.
recovery-is-waiting = Your recovery in { $group } has started. Come back to this site, on this device, after { $at }.
recovery-is-ready = The waiting period in { $group } is over.
recovery-is-contested = Somebody has contested your recovery in { $group }. The group will vote on it.
submit-complete-recovery = Complete the recovery
restore-access = Restore access
restore-heading = Restore access for { $name }
restore-about = Do this only if you have heard the code from { $name } in person or on a call. Never take it from a message, because whoever gave you the code gets the membership.
restore-as-guardian = { $needed } guardians must approve the same code within a week. The member then waits { $time }. If too few guardians can approve, ask the group to vote instead.
restore-by-vote = You can't approve this as a guardian, so the group votes on it. If the vote passes, the member waits { $time }.
restore-without-guardians = This member has no guardians, or too few, so ask the group to vote. If the vote passes, the member waits { $time }.
restore-by-all = If the group can't decide without this member, approve the new passkey instead. Every other voting member ({ $needed } in all) must approve it within a week, and the wait is then { $time }.
field-short-code = Short code
fault-short-code = No request has this code. It has 12 letters and digits, and works for a week.
submit-approve-recovery = Approve the new passkey
submit-propose-recovery = Ask the group to vote
restore-title = Restore access for member { $seat }
recovery-approved-by = A new passkey has been approved by { $names }.
recovery-short-code = The new passkey has the short code { $code }.
recovery-progress = { $count } of { $needed } approvals so far. The rest are needed by { $at }. A waiting period of { $time } then starts.
recovery-is-proposed = { $group } is deciding on your recovery. If the group agrees, a waiting period of { $time } starts.
recovery-state-announced = A recovery was started by { $by }. From { $at }, the new passkey can replace all of this account's sign-in methods, unless the member contests it.
recovery-state-contested = A recovery was started by { $by } and is contested.
recovery-state-upheld = The group has settled the recovery. From { $at }, the new passkey can replace all of this account's sign-in methods.
recovery-plan-from = From { $at }, this account has a new recovery plan. { $plan }
recovery-code-new = new
recovery-code-unchanged = unchanged
recovery-completed-by = After the waiting period, the owner of the new passkey completes the recovery under “Get back in”.
mail-recovery-subject = Somebody is recovering your membership of { $group }
mail-recovery = The new passkey has the short code { $code }. If that is yours, you don't need to do anything yet. If not, sign in and contest the recovery, and tell the other members:
invitees-see-all = See all { $count } names
col-name = Name
table-invitees = People on this list
invitees-vote = They can join as members with a vote.
invitees-do-not-vote = They join without a vote.
problem-erase-during-recovery = Your data can't be erased while your membership is being recovered. Try again when that has ended.

## Used instead of the message without “-private” in a group that only members can see

hint-text-private = Only members can read this.
vote-public-final-private = Members see your vote, and the public record has it under your member number. You can't change it.
vote-public-changeable-private = Members see your vote, and the public record has it under your member number. You can change it until voting closes.
about-concern-private = A concern doesn't stop the decision, but it can extend the review.
vote-may-change-private = Only members see your name and your reason. You can change your vote until voting closes.
vote-is-final-private = Only members see your name and your reason. You can't change your vote afterwards.

## Settling a recovery

propose-settle-recovery = Settle a contested recovery
field-settlement = What should happen?
settle-by-ending = Cancel the recovery, so that { $name } keeps the current passkeys
uphold-first = { $action }: the one first named by { $by }
uphold-later = { $action }: the one that the member's guardians or recovery code named later
call-off-recovery = Cancel the recovery without a vote
recovery-how-to-call-off = You can cancel this recovery without a vote. Sign in with the passkey that contested it. Then enter your recovery code, or ask your guardians to approve that passkey.

## The progress of invitations

invitations-on-their-way = The invitations are being sent. You can leave this page.
invitations-left = { $count ->
        [one] The last one goes out by itself.
       *[other] The remaining { $count } go out by themselves.
    }
invitations-held-up = { $count ->
        [one] { $count } invitation hasn't been sent yet
       *[other] { $count } invitations haven't been sent yet
    }
invitations-wait-for-host = We keep trying. If this lasts, tell the site's host.
invitations-deferred = The mail server didn't accept mail for these people. We keep trying for a day.
retry-invitations = Try again now
print-instead = Print instead
send-or-revoke = Send or revoke

## Receipts in a recovery

receipt-approved-recovery = Your approval is recorded.
receipt-recovered = You are back in, with your roles and your money. Any recovery code, guardians and bank details that you had no longer apply, so set them up again.
receipt-recovery-plan = Saved. The next page says when it takes effect.
data-is-erased = Your name has been erased.
recover-another = Get back into another group
field-invitee-file = Or upload a spreadsheet or contacts file
hint-invitee-file = Excel, OpenDocument, CSV or vCard. It can be this year's whole list: you will see who is new.
problem-founders-awaited = The group can't vote yet, because it is waiting for its founding members to join.

# A passkey for a new host name
page-new-address = Get a passkey for the new address
new-address-lead = A passkey works at only one web address. Create one for this address, then approve it with your passkey at the old address.
field-old-address = Old address
hint-old-address = Where you have signed in until now.
fault-old-address = Enter a web address, such as vote.example.coop.
fault-same-address = This is the address that you are on. Open this page at the new address, and enter the old one.
fault-no-new-passkey = Create a passkey first.
submit-new-address = Continue
new-address-created = Your passkey has been created. Choose Continue.
new-address-code = The new passkey's code
new-address-how = Keep this tab open. Approve the passkey at the old address for each of your groups, then come back here to confirm it.
new-address-open-old = Approve at { $host }
new-address-check = I have approved it
new-address-warning = This passkey will be able to vote and act as you. Approve it only if you have just created it yourself, at an address that your group announced. Never type a code that somebody sent or told you.
new-address-note-code = Write this code down. You will type it at the old address.
new-address-choose-moving = First open the old address, and choose “My group is moving” under “You”.
new-address-other-browser = This page shows a code only for a passkey that was created in this browser in the last day. If somebody sent you this link, ignore it.
new-address-start-again = Start again
field-new-passkey-code = Your new passkey's code
hint-new-passkey-code = The new address showed it after you created the passkey.
fault-new-passkey-code = This isn't the new passkey's code, which has 12 letters and digits. Check it at the new address.
problem-not-moving = This link would let another passkey vote and act as you. If somebody sent it to you, close this page. If you created the passkey yourself for your group's new site, choose “My group is moving” under “You”, and open the link again.
moving-heading = Moving to another site
moving-about = Choose this only if your group has decided to move. For one hour, you can then approve a passkey that you have created on the new site.
moving-choose = My group is moving
moving-chosen = You can now approve your new passkey in this browser, for up to an hour. Continue on your group's new site.
submit-approve-passkey = Approve my new passkey
submit-confirm-passkey = Confirm my new passkey
new-address-approved = Approved. Go back to the tab with the new address, and confirm it there.
new-address-private-group = A private group
new-address-ready = Your new passkey is ready. Sign in with it at the new address once the group has moved.
new-address-moved = Your new passkey is ready.
new-address-return = Continue at { $host }
new-address-two-steps = Approve the passkey at the old address for each of your groups. That page then brings you back here to confirm it.
new-address-offered = Approved. Confirm it at the new address.
new-address-card = A voting card needs no move. Sign in with it as usual.
moved-task = This site is now at { $host }. Move your passkey
moved-notice = This site has moved from { $host }. A passkey that you created there doesn't work here until you move it.
new-address-existing = You are signed in with a passkey for this address, so you don't need another. Choose Continue.
new-address-no-backup = Passkeys from the old address don't work here, so they are no backup. If you relied on a second passkey, add a new one.
moved-too-late = Passkeys can no longer be moved from { $host }. If yours is still there, recover your membership instead.
moved-recover = Get back in
moved-start = Move my passkey
moved-heading = New address
moved-just-now = This address works, and the site is switching to it. This page reloads in a few seconds.
moved-wrong-name = This site's address is { $url }, and passkeys work only there. If the site has moved here, its host must first change the address.
moved-former-open = Members can still move their passkeys from { $former }.
moved-group = { $group }: { $count ->
        [one] 1 member hasn't
       *[other] { $count } members haven't
    } signed in at the new address
moved-everybody = Everybody has moved.
moved-how-to-end = When everybody has moved, end the former address on the server:
links-are-local = Links to { $url } open only on the computer that runs this site. Before you send or print any, the host must set a public address with “folkmoot site address”.
problem-site-moved = This site has moved, so your form wasn't saved. Copy your text, and send it again at the new address:
problem-address-ended = Passkeys can no longer be moved from this address. Recover your membership here:

# Moving a group to another host
page-move = Move to another host
privacy-archive = The secretary can download this data to move the group to another host. That file has suppliers' bank details, but not members' bank details or who chose what in a poll.
move-lead = Download the group's archive from the old site, and import it on the new one. Both sites must use the same permanent record, which keeps the rules, votes and money.
move-export = Export from this site
move-contents = The archive has names, email addresses, private texts, the books with their receipts, the discussion with its files, and the results of polls.
move-left-out = On the new site, members enter their bank details and turn on notifications again. Unused invitations must be resent, and open polls arrive closed.
move-keep-safe = The file isn't encrypted. Don't share it, and delete it after the move.
move-download = Download the archive
move-import = Import to this site
move-import-about = Names, texts and receipts are checked against the permanent record. A group can be imported only once, so use a fresh archive.
move-ask-host = This site's host must allow the import. Ask them to add this key to the site's founders:
move-imported = The group's member list and discussion have been imported.
submit-import-group = Check and import
submit-import-anyway = Import without those texts
problem-import-not-allowed = This site's host must allow the import. Ask them to add your key to the site's founders.
problem-archive-invalid = The archive can't be imported.
problem-archive-incomplete = Nothing was imported.
problem-group-has-data = This site already has a member list or a discussion for this group, so nothing was imported.
fault-archive-format = This isn't a complete archive in the format { $format }. Download it again from the old site.
fault-archive-group = This archive is for another group: { $group } on the chain { $chain }.
fault-archive-text = The archive has been changed: a text doesn't match its hash, { $hash }.
fault-archive-invitee = The archive has been changed: { $name } isn't on the list of invited people.
fault-archive-post = Post { $id } in the archive doesn't match its author, its proposal or its attached file.
fault-archive-settings = The archive's privacy setting or currency doesn't match this group.
fault-archive-missing = The archive lacks { $missing } of the { $all } private texts that the chain refers to. This is expected if members have erased their data. Otherwise the archive is out of date or has been changed. Choose a fresh archive, or choose this one again to import it without those texts.
