## The list of members

people-heading = { $members }, of whom { $count ->
    [one] { $count } uses
   *[other] { $count } use
    } the site
people-name-lost = Name lost
people-no-email = none
people-by-email = Gets notices by email
people-on-paper = Gets notices on paper
people-votes-at-meetings = Votes at meetings
people-invite = Invite to the site
people-listed = Added to the list { $day }
people-can-sign-in = Has an invitation
people-print-invitation = Print an invitation
people-check-list = People from an earlier list haven't been confirmed as members. They get no notices and no new dues until you check them.
people-quorum = A quorum on the site counts only voting members who have signed in. Today that is { $count } of { $all }.
people-quorum-ahead = A quorum on the site counts only the members who have signed in. These figures assume that everybody has.

## Lists of people to admit

field-list-kind = The people on this list are
hint-list-kind = Members owe dues and get notices even if they never sign in. Invited people become members when they sign in.
list-kind-members = Members already
list-kind-invited = Only invited
list-kind-about-members = They owe any dues and get notices, even if they never sign in.
list-kind-about-invited = They become members only if they sign in.
list-continues = { $count ->
    [one] One person is on the list already, and keeps their account.
   *[other] { $count } people are on the list already, and keep their accounts.
    }
review-without-seat = Already a member, but hasn't signed in. An invitation keeps their account.
review-only-invited = This looks like your list of members, but its new people would be only invited. They would owe no dues and get no notices until they sign in. If they are members, choose “Members already” below.
review-figures = New people keep their dates, and their amounts go to the treasurer as a draft once the list is approved. An officer can also draft corrections to the amounts of members.
review-draft-email = Change the email address of { $name } to { $details }.
review-draft-name = Rename { $name } to { $details }.
review-draft-end = End the membership of { $name }. The list says { $details }.
review-draft-restore = Restore the membership of { $name }, which has ended.
review-former = The membership of { $name } ended on { $day }.
review-address-of-former = Has the same email address as a former member.
review-erased = { $count ->
    [one] One former member's name has
   *[other] { $count } former members' names have
    } been erased, so we can't tell whether they are on this list. Check the new people.
field-skip-people = Leave out any of the new people?
hint-skip-people = They are invited unless you tick them.
field-list-drafts = Changes to members
hint-list-drafts = A second member confirms the changes that you select.
review-amounts-wait = The amounts of members aren't compared until the treasurer has entered the opening figures.
field-list-amounts = Amounts that differ from the accounts
hint-list-amounts = The treasurer gets those that you select as a draft. The accounts may have charges and payments that are newer than the list.
review-amounts-capital = Correct the share capital: { $changes }.
review-amounts-dues = Correct the dues that are owed: { $changes }.
review-rates = Change the regular dues: { $changes }.
review-rates-need-dues = The members' regular dues aren't read until the treasurer has set the usual dues.
field-list-rates = Dues that differ from the members' rates
hint-list-rates = If you select this, the treasurer gets the new rates as one draft.
review-amount = { $name } from { $before } to { $after }
review-amounts-drafted = The treasurer has the corrected amounts as a draft.
fault-draft-and-invite = Row { $row } can change an existing member or add a new one, but not both.
request-from-member = Already a member, and would like to sign in.
request-from-namesake = A member called { $name } hasn't signed in yet. If this is that member, invite them from People instead, so that they keep their account.
mail-invitation-listed = You are a member already, so signing in is optional. You get notices and owe any dues either way. If you aren't a member, tell the person who invited you.
problem-address-waits = No link has been sent yet. A second member must first confirm the new address, under “Changes to the list”. You can then send a new link.
problem-address-is-listed = This person is on the list of members. To change their email address, the secretary opens their page under People, and a second member confirms the change. You can then send a new link.
need-send-link = A member has asked for a link to sign in
leave-ends-invitations = { $count ->
    [one] One of your invitations is unused, and stops
   *[other] { $count } of your invitations are unused, and stop
    } working when you leave. Members stay on the list, and somebody else can invite them again.

## One person's page

entry-status-member = This member hasn't signed in, so they can't vote on the site.
entry-status-invited = This person has been invited, and becomes a member by signing in.
entry-status-unconfirmed = This person was on an earlier list, and hasn't been confirmed as a member.
entry-status-former = This person is no longer a member.
entry-erased = This person's name and email address have been erased.
entry-reference = Bank reference: { $reference }.
entry-paid = Has paid { $amount }.
entry-owes = Owes { $amount }.
entry-in-credit = Is { $amount } in credit.
entry-capital = Has { $amount } of share capital.
entry-open-account = See their account
entry-download = Download their data
entry-invite-about = An invitation needs the group's usual approval. You then send or print the link, and they keep their account and bank reference.
entry-invite-waits = Their invitation is waiting for approval.
entry-invite-open = Their invitation has been approved. { $name } can send or print the link.
entry-open-invitation = Open the invitation
submit-invite-member = Invite to the site
entry-changes = Make a change
entry-changes-about = A second member confirms each change, and all members can see that it was made.
entry-edit = Edit details
entry-about-edit = We report the change to their current email address. Without an address, their notices are printed.
entry-confirm = Confirm as a member
entry-about-confirm = They then owe any dues, and get notices.
entry-end = End the membership
entry-about-end = Their dues and notices stop. They still owe any debt.
entry-restore = Restore the membership
entry-about-restore = Their dues start again with the current period.
entry-join = Join to another account
entry-about-join = Use this if one person has two accounts. The other account gets these charges and payments, and both bank references keep working. If either is a member's, the person stays a member. This can't be undone.
entry-erase = Erase personal data
entry-about-erase = This ends the membership, and deletes their name and email address. The account keeps its number and amounts. This can't be undone.
entry-detach = Wrong person?
entry-about-detach = If somebody else used this invitation, propose to remove them. Once a second member has confirmed the mistake, the right person stays on the list with their account, and can be invited again.
submit-change-entry = Ask for this change
field-other-account = The other account
hint-other-account = Enter its name, number or bank reference.
fault-entry-state = This change doesn't apply to { $name } now. Check whether they are a member.
fault-entry-signed-in = { $name } has signed in, so only they or a vote can make this change.
fault-entry-voting = { $name } has voted in an election or a secret ballot that is still open. End the membership after it has closed.
fault-entry-join-former = { $name } is a member, but the other account belongs to a membership that has ended. Keep both accounts.
fault-entry-unchanged = The details of { $name } are the same as before.
fault-entry-join = Choose another account for { $name }. A member's two accounts must have the same name, so edit the name first if they differ.
fault-entry-twice = { $name } is listed twice. Ask for one change for each person.
fault-entry-not-invitable = { $name } has signed in, has an invitation already, or isn't a member.

## Ending the membership of somebody who has signed in

ended-about = Use this if a member has died, moved away or resigned. A second member confirms it. Their dues, tasks and officer's access stop, but they keep their vote until the group removes them. They are told, and can undo it.
submit-end-membership = Ask a second member to confirm
submit-restore-membership = Restore the membership
ended-status = This membership was recorded as ended on { $day }. They keep their vote until the group removes them.
ended-own-status = Your membership was recorded as ended on { $day }. To stay a member, choose the button below, or cast a vote.
ended-own-undo = I am still a member
ended-before-voting = Your membership has ended. If you vote, you become a member again, and any dues start again.
ended-own-subject = Your membership
problem-membership-ended = Your membership has been recorded as ended. If that is a mistake, choose “I am still a member” on your page under People.
ended-own-notice = This membership has been recorded as ended. You can undo that, and any vote of yours does
ended-resumed = { $name } is a member again
ended-removal-heading = Former members who can still vote
ended-removal-about = They count towards the quorum of votes on the site until the group removes them.
ended-removal-names = One proposal removes { $names }.
ended-removal-officer = { $name } must leave office first
ended-removal-title = Remove former members
ended-removal-since = Their membership ended on { $day }.
ended-removal-resumed = Their membership had ended, but they have been a member again since { $day }.
submit-remove-ended = Propose the removal
problem-nobody-to-remove = There is no former member to remove. Somebody may have proposed it already.

## Changes and their log

page-member-list = Changes to the list
need-confirm-list-changes = Confirm changes to the list of members
need-check-member-list = Check who is a member
list-asked-by = { $name } has asked for these changes
list-waits = Waiting for a second member.
submit-confirm-list = Confirm
submit-discard-list = Discard
list-unconfirmed = Who is a member?
field-listed-members = People who haven't signed in
hint-listed-members = Select each person who is a member. They will get notices and owe dues, and the treasurer gets a draft of any dues that they missed. The others count as only invited.
list-more-unconfirmed = { $count } more will appear after these.
submit-check-members = Ask a second member to confirm
list-lost = Accounts without a name
list-lost-about = These names were deleted when their invitations expired. Open each account to type its name again, or to join it to the same person's other account. If nobody knows whose it is, erase it. Its amounts stay.
list-invite = Invite members to the site
field-members-to-invite = Members without an invitation
hint-members-to-invite = Select those who want to sign in. The group approves them as it does any invitation.
submit-invite-members = Invite to the site
list-candidates = Invited people who aren't members yet
list-log = Earlier changes
list-log-empty = Nobody has changed the list yet.
list-asked-edit = Change the details of { $name }.
list-asked-confirm = Confirm as a member: { $name }.
list-asked-dismiss = Count as only invited: { $name }.
list-asked-end = End the membership of { $name }.
list-asked-restore = Restore the membership of { $name }.
list-asked-detach = The wrong person signed in as { $name }. Keep { $name } on the list when that person is removed.
list-asked-join = Join this account to that of { $details }: { $name }.
list-asked-erase = Permanently erase the personal data of { $name }.
list-logged-edit = { $name }: { $details } changed
list-logged-confirm = { $name }: confirmed as a member
list-logged-dismiss = { $name }: counted as only invited
list-logged-end = { $name }: membership ended
list-logged-end-undone = { $name }: membership ended. They undid that by voting on { $day }
list-logged-restore = { $name }: membership restored
list-logged-detach = { $name }: the wrong person signed in
list-logged-join = { $name }: two accounts joined
list-logged-erase = { $name }: personal data erased
correction-listed = From a newer list of members
need-choose-rate = Choose a new member's dues and first day
dues-await-rate = No dues are charged until the treasurer has chosen this member's rate and first day.
correction-missed = Dues from before these members were confirmed

## Mail to the address that an entry had before a change

mail-entry-subject = Your membership of { $group }
mail-entry-address = The email address for { $name } has been changed on the list of members. Notices will no longer come to this address.
mail-entry-edit = The name or membership type of { $name } has been changed on the list of members.
mail-entry-end = The membership of { $name } has ended.
mail-entry-restore = The membership of { $name } has been restored.
mail-entry-mistake = If you didn't expect this, contact the group's secretary.
