## Figures and times

language = English
quoted = “{ $text }”
nothing = nothing
nobody = nobody
and = { $first } and { $last }
or = { $first } or { $last }
and-before-i = { $first } and { $last }
or-before-o = { $first } or { $last }
decimal = { $whole }.{ $fraction }
percentage = { $number }%
days = { $count ->
        [one] 1 day
       *[other] { $count } days
    }
hours = { $count ->
        [one] 1 hour
       *[other] { $count } hours
    }
minutes = { $count ->
        [one] 1 minute
       *[other] { $count } minutes
    }
seconds = { $count ->
        [one] 1 second
       *[other] { $count } seconds
    }
no-time = no time
in-time = in { $time }
time-ago = { $time } ago
now = now
end-of-time = the end of time

## Rules

ratio-1-2 = half
ratio-1-3 = a third
ratio-2-3 = two thirds
ratio-1-4 = a quarter
ratio-3-4 = three quarters
ratio-1-10 = a tenth
ratio-percent = { $percent }%
more-than = more than { $share }
at-least = at least { $share }
of-weight-cast = of the votes for or against
of-seats-cast = of the members voting for or against
of-all-weight = of all eligible votes
of-all-seats = of all eligible members
all-of-weight-cast = all the votes for or against
all-of-seats-cast = all the members voting for or against
all-of-all-weight = all eligible votes
all-of-all-seats = all eligible members
rule-and-of = { $first } and { $last }
rule-threshold = Passes if { $yes } say Yes. Quorum: { $quorum }, including abstentions.
rule-simple-majority = Passes with more Yes than No votes. Quorum: { $quorum }, including abstentions.
rule-no-block = Passes if nobody blocks
rule-no-objection = Passes if nobody objects
rule-at-most-block = Passes if at most { $count ->
        [one] one member blocks
       *[other] { $count } members block
    }
rule-at-most-objection = Passes if at most { $count ->
        [one] one member objects
       *[other] { $count } members object
    }
rule-stand-asides = , at most { $count } stand aside
rule-min-yes = { $head } and { $yes } say Yes.
rule-any-yes = { $head } and someone says Yes.
rule-min-seats-block = With fewer than { $count } eligible members, every block counts.
rule-min-seats-objection = With fewer than { $count } eligible members, every objection counts.
rule-concerned-block = A block always counts if the proposal would remove that member or change their membership.
rule-concerned-objection = An objection always counts if the proposal would remove that member or change their membership.
rule-all-answer = Every eligible member must respond.
rule-lazy = Silence counts as consent if a member other than the proposer says Yes.
rule-min-ballots = At least { $count } members must respond.
rule-quorum = Quorum: { $quorum }.

## What a proposal needs

test-quorum-votes = Turnout
test-quorum-weight = Turnout by votes
test-quorum-seats = Turnout by members
test-share-votes = Support
test-share-weight = Support by votes
test-share-seats = Support by members
test-answers = Responses
test-other-yes = Consent from someone other than the proposer
test-objections = Objections
test-concerned = Objections from the members affected
test-stand-asides = Standing aside
test-yes = Yes
test-of-needed = { $has } ({ $needed } needed)
test-of-allowed = { $has } ({ $allowed } allowed)
test-share-of-cast = { $has } of those for or against ({ $needed } needed)
test-share-of-all = { $has } of all eligible ({ $needed } needed)
needs-nothing = passes if nobody else votes
needs-more = needs { $more } to pass, if nobody else votes
more-seats = { $count ->
        [one] Yes from 1 more member
       *[other] Yes from { $count } more members
    }
more-seats-consent = { $count ->
        [one] consent from 1 more member
       *[other] consent from { $count } more members
    }
more-groups = { $count ->
        [one] Yes from 1 more group
       *[other] Yes from { $count } more groups
    }
more-groups-consent = { $count ->
        [one] consent from 1 more group
       *[other] consent from { $count } more groups
    }
more-weight = { $count ->
        [one] 1 more Yes vote
       *[other] { $count } more Yes votes
    }
more-weight-consent = { $count ->
        [one] 1 more vote in favour
       *[other] { $count } more votes in favour
    }

## Seats and ballots

standing-core = core
standing-contributor = contributor
standing-observer = observer
holder-keys = { $count ->
        [one] any
       *[other] { $count }
    } of { $keys }
holder-group = group { $group }, which decides within { $time }
holder-contract = contract { $contract }
new-seat = { $name }, { $who }
new-seat-without-vote = { $name }, { $who }, without a vote
weighing = , with { $weight ->
        [one] 1 vote
       *[other] { $weight } votes
    }
choice-yes = yes
choice-no = no
choice-abstain = abstain
choice-stand_aside = stand aside
choice-block = block
choice-consent = consent
choice-object = object
choice-not_cast = not cast
cast-upstream = { $ballot }, by its own decision #{ $mirror }
cast-upstream-signed = { $ballot }, by its own decision #{ $mirror }, signed by its group account
cast-absent = not cast: left the group
cast-carried = { $choice }, cast by delegate { $seat }
member-by-number = member { $seat }
split = split: yes { $yes }, no { $no }, abstain { $abstain }, not cast { $silent }
split-as = { $split }; the group decided { $word }

## Actions

from-pool = { $coins } from funding round { $cycle }
do-spend = pay { $coins } to { $to }
do-contribute = give { $coins } to group { $group }
do-fund-new = give the new group { $coins }
do-stake = put a stake of { $coins } into group { $group }
do-pledge = pledge { $coins } of the stake in group { $group } to its next funding round
do-take-stake = withdraw { $coins } of the stake in group { $group }
do-accept-stake = accept that { $seat } has paid in { $coins }, which stays theirs
do-accept-pledged-stake = accept that { $seat } has paid in { $coins }, and commits { $pledge } of it to the next funding round
do-cancel-payment = cancel an approved payment of { $coins } that hasn't been transferred
do-open-cycle = start a funding round with all pledged { $denom }, until { $until }
do-admit-core = add { $name }, { $who } as a voting member
do-admit-contributor = add { $name }, { $who } as a contributor, without a vote
do-admit-observer = add { $name }, { $who } as an observer, without a vote
admit-group = the group { $group }, once it has joined and agreed to decide within { $time },
do-remove = remove { $seat }
do-change = change the details of { $seat }: { $changes }
change-name = rename to { $name }
change-standing = set the membership type to { $standing }
change-to-voter = make them a voting member
change-holder = transfer the membership to { $holder }
do-recover = restore access for { $seat } with the new passkey or wallet { $wallet }; they keep their stake, votes and roles, and can contest this during a waiting period before it applies
do-uphold-recovery = settle the contested recovery for { $seat }: passkey or wallet { $wallet } gets the account and all its money
do-end-recovery = cancel the recovery for { $seat }: the current sign-in methods keep the account and all its money
stake-leaves = Member { $seat } owns { $coins }, which will be paid to { $to }. That address belongs to the member who is leaving, not to anyone who replaces them. If the member has only lost a sign-in method, recover their account instead.
stake-repaid = Member { $seat } owns { $coins } in the books. The treasurer repays it, and the part in a funding round when that ends.
stake-locked = Member { $seat } owns { $coins } and has no payment details, so that money will be locked. If the member has only lost a sign-in method, recover their account instead.
pending-offer = Passkey or wallet { $wallet } can be added to this account until { $at }.
pending-pay-out = From { $at }, payments to this member go to { $to }.
pending-plan = From { $at }, this account has a new recovery plan. { $plan }
recovery-suspended-code = The recovery code can no longer start a recovery, because one that it started was cancelled. The member should create a new code.
recovery-suspended-own_guardians = The guardians can no longer start a recovery, because one that they started was cancelled. The member should choose guardians again.
plan-is = Guardians: { $guardians }. Recovery code: { $code }.
plan-none = none
recovery-by-decision = a decision of the group
recovery-by-charter_guardians = the group's guardians
recovery-by-own_guardians = the member's guardians
recovery-by-code = the recovery code
recovery-by-all_others = all other members
recovery-by-officers = two officers, for a new delegate
recovery-approved = Member { $seat } has approved passkey or wallet { $wallet } for this account. A recovery starts when there are enough approvals.
recovery-announced = A recovery was started by { $by }. From { $at }, passkey or wallet { $wallet } can replace all of this account's passkeys and wallets, unless the member contests it.
recovery-contested = A recovery to passkey or wallet { $wallet } was started by { $by } and is contested.
recovery-upheld = The group has settled the recovery. From { $at }, passkey or wallet { $wallet } can replace all of this account's passkeys and wallets.
change-weight = set the number of votes to { $weight }
do-pay-share = put { $coins } into { $group }, as this group's share
do-start-books = keep joint books in { $currency }, with the money in the bank account of { $group }
do-start-books-with-shares = keep joint books in { $currency }, with the money in the bank account of { $group }, and ask for { $shares }
do-request-shares = ask the partners to pay in more: { $shares }
do-withdraw-requests = stop asking the partners to pay in more
share-from = { $coins } from { $group }
do-confirm-entry = confirm that { $coins } came in
do-confirm-reversal = confirm that { $coins } is taken out of the books again
do-close-venture = close the joint venture, and share out its unspent money
do-join = join group { $group }, which must allow at least { $time } for each vote
do-leave = leave group { $group }
do-amend-charter = replace version { $version } of the rules with:
do-change-rules = change these rules: { $changes }
do-change-bylaws = change these election rules: { $changes }
do-appoint-representative = appoint { $seat } as a representative, who can make proposals in joint groups
do-apprentice = make { $seat } a trainee for the role { $role }
do-appoint = appoint { $seat } as { $role }
do-appoint-invited = appoint the person with invitation { $number } as { $role }, once members have confirmed who joined
do-appoint-invitee = appoint { $name } as { $role }, once members have confirmed who joined
do-release-representative = remove { $seat } as a representative
do-release = remove { $seat } from the role { $role }
do-propose-upstream = propose "{ $title }" in group { $group }:
do-withdraw-objection = withdraw the block that the group cast in its vote { $proposal }, and abstain
do-withdraw-upstream = withdraw the group's proposal { $proposal } in group { $group }
do-amend-motion = give motion { $proposal } a new wording, with the title “{ $title }”
do-set-meeting-rules = let voting on a motion close with its meeting, if members get { $notice } of notice and { $voting } to vote. Quorums and majorities stay the same
do-end-meeting-rules = keep voting on every motion open for the usual time after its meeting
do-rescind = cancel proposal { $proposal }
do-upgrade = upgrade the group to code { $code }
do-call = call contract { $contract }: { $message }
do-call-with = call contract { $contract } with { $coins }: { $message }
do-appoint-house = ask group { $group } to be the oversight group, with { $time } to review each decision
do-dismiss-house = remove group { $group } as an oversight group, if it has no voting members left
do-become-house = oversee group { $group }, and review its decisions within { $time }
do-end-review = stop overseeing group { $group }
do-answer = answer the concern that { $seat } of oversight group { $house } raised about proposal { $proposal }: { $text }
do-veto = stop proposal { $proposal } of group { $group }: { $ground }
do-adopt = adopt "{ $title }" as { $kind }: { $uri }, sha-256 { $hash }
do-found = create the group "{ $name }", which only the group itself can change, with these members
do-found-with = create the group "{ $name }", which only the group itself can change, and give it { $coins }, with these members
ground-misaligned_with_purpose = it doesn't fit the purpose
ground-breach_of_agreement = it breaks an agreement
ground-capture_or_malice = the group has been taken over or is acting in bad faith
document-purpose = the purpose
document-requirements = the requirements
document-cell_state = the working agreements
document-other = the document "{ $name }"
answered-by = requirement { $requirement } is met by { $agreement }

## Inbox: proposals about a seat

need-seat-change = A proposal would change your membership
need-seat-change-passed = A proposal has passed to change your membership
need-seat-recovery = A proposal would give your account a new sign-in method
need-seat-recovery-passed = A proposal has passed to give your account a new sign-in method
need-seat-handover = A proposal would transfer your membership to another person
need-seat-handover-passed = A proposal has passed to transfer your membership to another person
need-seat-removal = A proposal would remove you from the group
need-seat-removal-passed = A proposal has passed to remove you from the group

## relayer/app/words/src/reason.rs

why-bank-funds-short = there are not enough funds for this payment
