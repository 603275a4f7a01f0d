## Founding

federation-wizard-people = List each member co-op with the email address of its contact, who becomes its delegate. A co-op that uses Folkmoot, on any site, can then take over that vote. Put an office in its co-op's row, or give the officer a row of their own, which has no vote. You have no vote either.
federation-second-passkey = Your passkey already has a membership in this federation, and each membership needs its own. If this invitation is for you too, sign out, open the link again, and join with a new passkey as a separate account. If it is for somebody else, they can open it on their own device.
federation-shared-address = Same address as another row. For an officer who is also a co-op's delegate, keep both rows.
invitation-heading-delegate = { $inviter } invites you to join { $group } as the delegate of { $coop }
mail-invitation-delegate = { $inviter } invites you to join { $group } on Folkmoot as the delegate of { $coop }. You will cast its vote, and be notified of any dues that it owes. Open this link on the phone or computer that you want to use:
join-as-delegate = You will vote for { $name } as its delegate.
federation-wizard-voters = Voting co-ops
federation-wizard-votes = Each co-op has one vote until the federation has agreed to these numbers.
federation-votes = How many votes has each co-op?
federation-votes-hint = For votes by size, give the list a column named “Votes”.
federation-votes-equal = One vote each
federation-votes-listed = The votes in the list
fault-no-votes-column = The list has no column of votes. Add one named “Votes”, or mark a column as “Number of votes”.
federation-row = { $name } has an office. Is that a person or a co-op?
federation-row-person = A person, who has no vote and pays no dues
federation-row-coop = A co-op, which votes. Its delegate has the office
federation-wizard-dues = Each co-op pays this, and officers pay nothing. The treasurer can give a co-op its own rate later.

## The list of co-ops

page-federation = Member co-ops
table-coops = Member co-ops
count-coops = { $count ->
    [one] 1 co-op
   *[other] { $count } co-ops
    }
coop-with-delegate = { $coop } ({ $name })
coop-delegate = Delegate: { $name }
coop-with-votes = { $coop }: { $count ->
    [one] 1 vote
   *[other] { $count } votes
    }
coop-state-group = Votes in its own group
coop-state-delegate = Votes through a delegate
coop-state-suspended = Its vote is suspended
coop-state-invited = Has yet to accept its invitation
coop-state-expired = Its delegate didn't accept in time
coop-state-left = Has left
federation-unlisted = { $count ->
    [one] One more co-op votes through a delegate.
   *[other] { $count } more co-ops vote through delegates.
    }
federation-plans = Groups that are joining
federation-invite-group = Invite a co-op that uses Folkmoot
federation-see-invitation = See the invitation
federation-suspend = Suspend its vote
federation-restore-vote = Give its vote back
federation-our-membership = Our vote and our dues
federation-you-vote = You cast this co-op's vote as its delegate.
federation-members-vote = Your members vote on each of the federation's decisions.
federation-office-votes = Your vote is cast by: { $office }.
federation-let-board-vote = Let our board cast our vote
federation-change-voters = Change who casts our vote
federation-leave = Leave the federation
federation-officers = The co-ops appoint the officers, who can make proposals. An office gives no vote.
federation-offices-filled = These offices are filled: { $offices }. The officers' names stay on the federation's site.
federation-appoint = Appoint { $name }

## Dues

federation-rate = Each co-op pays { $amount } { $every }, from { $day }, unless it has its own rate.
federation-coop-rate = Its dues are { $amount } { $every }.
federation-coop-owes = It owes { $amount }.
federation-pay = Pay from { $group }
federation-last-payment = Your last payment was requested on { $day }

## Forms

federation-form-admit = Invite a co-op through a delegate
federation-about-admit = The co-op doesn't need to use Folkmoot. If the federation agrees, you send its delegate a link. The delegate then votes in the co-op's name.
federation-form-replace = Name a new delegate
federation-about-replace = If the federation agrees, you send the new delegate a link, and she votes in place of any group that did. The co-op keeps its account, its dues and its reference.
federation-form-remove = Remove a co-op that has left
federation-coop-has-left = { $coop } has left, and is charged no dues.
federation-about-remove = It counts towards the quorum until the federation agrees to remove it.
federation-form-votes = Change its votes
federation-about-votes = The new number applies to proposals that are made after the federation has agreed.
federation-form-listed-votes = Give the co-ops their votes
federation-about-listed-votes = These numbers are from the founder's list. Each co-op has one vote until the federation agrees to them.
federation-form-officer = Invite a future officer
federation-about-officer = If the federation agrees, you send this person a link. They join without a vote, and the federation can then appoint them.
federation-form-volunteer = Offer to serve as an officer
federation-about-volunteer = If the federation agrees, you join it under your own name, and it can then appoint you. You still vote in your own co-op.
federation-form-become = Have co-ops as members
federation-about-become = Each voting member will stand for a co-op, and pay its dues. Your money, your members' accounts and your majorities stay as they are. The proposal adds a chair, a secretary and a treasurer if you have none.
federation-form-end = Become an ordinary group
federation-about-end = All members keep their votes and their accounts. Afterwards, check on the Dues page who has to pay.
federation-form-pass-vote = Let our own group vote
federation-about-pass-vote = If your co-op has a group on this or another Folkmoot site, its members or its board can vote there in your place.
federation-lost-votes = The successor can't vote on proposals that were made earlier, so the co-op would lose its vote on { $titles }. It would still count towards their quorums. Let the present delegate or group vote first, or have those proposals withdrawn and made again after the change.
federation-motions-end = Once a group votes in this federation, its meetings vote and elect only in the room, and it can't hold secret ballots on the site. Nobody else is asked about this change.
federation-office-ends = You hold an office as your co-op's delegate. That office ends when the group takes over, so have a successor appointed first.
federation-replaced-officer = The present delegate holds an office. The new delegate doesn't take it over, so have a successor appointed.
federation-other-group = Another group: get a link for it
field-coop-name = Name of the co-op
field-coop-group = Your co-op's group
field-delegate-name = Name of its delegate
field-newcomer-email = Their email address
hint-newcomer-email = Without an address, you print the link.
field-dues-currency = Currency of the dues
hint-dues-currency = A code such as EUR or USD.
field-seat-offer = What happens
submit-pass-vote = Continue

## Changing a delegate

federation-form-hand-over = Hand over to a new delegate
handover-get-code = The new delegate opens { $address } on her own device, and reads you the short code that she gets there.
handover-by-officers = The quickest way is for the present delegate to do this herself. Otherwise two officers each enter the code. The delegate and the co-op's address are then told, and she has { $time } to contest it.
field-successor-name = Name of the new delegate
act-hand-over = Hand over to the new delegate
about-hand-over = She takes over at once. Your access to the federation ends, and so does any office that you hold. The co-op keeps its account and its vote on open proposals.
act-approve-handover = Approve the new delegate
about-approve-handover = Approve only a code that you have heard from the new delegate herself, and only if the co-op has chosen her.
handover-approved-by = A new delegate has been approved by { $names }, and needs a second officer.
handover-started = Two officers have approved a new delegate, who can take over after the waiting period.
handover-state-announced = Two officers have approved a new delegate. From { $at }, she can take over, unless the present delegate contests it.
receipt-handed-over = The new delegate has taken over.
mail-handover-subject = Your co-op is getting a new delegate in { $group }
mail-handover = Two officers have approved a new delegate, whose passkey has the short code { $code }. If your co-op didn't ask for that, its present delegate should sign in and contest it:
page-successor = Become your co-op's delegate
successor-first = First, create the passkey with which you will vote for your co-op.
successor-about-code = You get a short code, and read it to your co-op's present delegate.
successor-read-code = Read this code to your co-op's present delegate, or to two of the federation's officers if she can't be reached. They enter it under “Member co-ops”. The code works for a week. Come back to this page afterwards.
successor-done = You are the delegate of { $coop } in { $group }
handover-needs-second = One officer of { $group } has approved you. A second one must enter your code.
handover-is-waiting = Two officers of { $group } have approved you. Come back to this page, on this device, after { $at }.
handover-is-contested = The present delegate has contested the handover. { $group } will vote on it.
submit-take-over = Take over as the delegate
receipt-taken-over = You are now your co-op's delegate.
federation-form-own-name = Give your own name
federation-about-own-name = The federation's members see it beside { $coop }, on its pages and in its minutes. It isn't put on the chain.
field-own-delegate-name = Your name
submit-delegate-name = Save
federation-coop-leaves = { $coop } leaves the federation
federation-stepping-down = If only you are stepping down, your co-op can stay:
act-leave-federation = Take the co-op out of the federation
about-leave-federation = The whole co-op leaves at once, and can return only if the federation votes to admit it. It is charged no further dues, and still owes any arrears.

## Proposals

federation-title-admit = Admit { $coop }
federation-title-replace = A new delegate for { $coop }
federation-title-remove = Remove { $coop }, which has left
federation-title-votes = Set the co-ops' votes
federation-title-officer = Admit a future officer, without a vote
federation-title-become = Make { $group } a federation
federation-title-end = Make { $group } an ordinary group
federation-text-delegate = { $name } will vote for { $coop } as its delegate.
do-become-federation = become a federation, in which only voting members and member groups owe the usual dues, and a voting member can pass that vote to a group
do-end-federation = stop being a federation
do-keep-account = let the co-op keep its account (number { $account })

## Joining as a group

federation-passes-vote = { $group } can cast its own vote in { $inviter }
federation-terms-delegate = The delegate votes until the group has decided to join, and then leaves. The co-op keeps its account, with anything that it owes.
federation-terms-dues = The dues are { $amount } { $every }, and the federation can change them. It has its own bank account.
federation-terms-no-dues = The federation can charge dues, but hasn't set any yet. It has its own bank account.
federation-terms-private = Only its officers and its co-ops can see the federation. It can't read your discussions or touch your money.
federation-terms-public = Anybody can see the federation. It can't read your discussions or touch your money.
federation-terms-leaving = A co-op can leave at any time. Its dues aren't refunded, and the reserves stay with the federation.
field-coop-voter = Who casts our vote
hint-coop-voter = A board or a representative can vote as your own meeting has decided.
coop-voter-members = All our members
coop-voter-board = Our board
coop-voter-representative = Our representative
federation-text-voter-board = Our board will cast our vote in the federation.
federation-text-voter-representative = Our representative will cast our vote in the federation, in a new office that lasts until we replace or recall its holder.
federation-voter-office = federation delegate
federation-voter-duties = casts the group's vote in its federation
federation-awaits-delegate = Waiting for the delegate
act-offer-seat = Offer our vote to this group
forming-step-answer = The co-op's group answers the link
forming-about-answer = On this site, or on its own
forming-step-offer = The delegate signs, and the group votes
forming-about-offer = Until then, the delegate still votes
forming-step-takeover = The group takes over
forming-about-takeover = It votes on every later decision

## Notices

need-offer-seat = Offer your vote to your co-op's group
federation-news-delegate = You are the delegate of { $name }. If it uses Folkmoot, its own group can vote instead.
federation-task-own-name = Give your own name, as the delegate of { $name }
federation-task-hand-over = Approve the new delegate of { $name }
federation-task-remove = Remove { $name }, which has left
federation-news-handover = { $name } has a new delegate
federation-news-appoint = { $name } has joined, and can now be appointed
federation-news-expired = { $name } has no delegate, because the invitation has ended
federation-news-ended = The officers have recorded that { $name } has left. If it hasn't, tell them, or cast its vote on any proposal
federation-news-left = { $name } has left the federation, and is charged no further dues

## Problems

problem-not-a-federation = This group isn't a federation.
problem-already-federation = This group is already a federation.
problem-federation-needs-account = A federation needs its own bank account, so a venture with joint books or a committee can't become one. Create a new federation instead.
problem-dues-currency-unknown = The currency must be a code such as EUR or USD. You entered:
problem-coop-unknown = The federation has no such co-op. Choose one under Member co-ops.
problem-coop-is-member = A co-op of this name is already a member, or is invited. It can get a new delegate, or its delegate can pass the vote to its own group.
problem-voter-unavailable = Only a co-op that joins a federation chooses who casts its vote, and it can choose a board only if it has one. You chose:
problem-votes-are-equal = This federation's rules don't give each co-op its own number of votes.
problem-no-votes-to-set = No co-op is waiting for its votes.
problem-delegate-only = Only the co-op's delegate can do this.
problem-coop-has-no-delegate = This co-op has no voting delegate to hand over from. Choose one under Member co-ops.
problem-handover-not-yours = Only the co-op's delegate or the federation's officers can hand over its vote.
problem-delegate-needs-handover = This co-op has a delegate, so changing her needs no vote. She hands over to her successor, or two officers do.
problem-delegate-renamed-often = This delegate's name has been changed too often. The limit is:
problem-delegate-invited = This co-op's invitation is still open. Its inviter can send it to another address.
problem-delegate-proposed = The federation is already deciding on a new delegate for this co-op.
problem-own-successor = You couldn't send the link after leaving. Ask an officer or another delegate to propose your successor.
problem-volunteer-has-seat = You already belong to the federation, so it can appoint you.
problem-plan-needs-offer = This needs no vote in the federation. The co-op's delegate signs an offer instead.
problem-plan-needs-proposal = The next step in this plan is a proposal.
