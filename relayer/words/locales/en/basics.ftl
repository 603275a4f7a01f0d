## Figures and times

language = English
quoted = “{ $text }”
nothing = nothing
nobody = nobody
and = { $first } and { $last }
or = { $first } or { $last }
decimal = { $whole }.{ $fraction }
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
ratio-percent = { $percent } %
more-than = more than { $share }
at-least = at least { $share }
of-weight-cast = of the weight cast as yes or no
of-seats-cast = of the seats that vote yes or no
of-all-weight = of all weight
of-all-seats = of all seats
all-of-weight-cast = all of the weight cast as yes or no
all-of-seats-cast = all of the seats that vote yes or no
all-of-all-weight = all weight
all-of-all-seats = all seats
rule-and-of = { $first } and of { $last }
rule-threshold = It passes with the yes of { $yes }. Quorum: { $quorum }, abstentions included.
rule-no-block = It passes if nobody blocks
rule-no-objection = It passes if nobody objects
rule-at-most-block = It passes with at most { $count ->
        [one] one block
       *[other] { $count } blocks
    }
rule-at-most-objection = It passes with at most { $count ->
        [one] one objection
       *[other] { $count } objections
    }
rule-stand-asides = , at most { $count } stand aside
rule-min-yes = { $head } and with the yes of { $yes }.
rule-any-yes = { $head } and somebody says yes.
rule-min-seats-block = With fewer than { $count } seats each block counts.
rule-min-seats-objection = With fewer than { $count } seats each objection counts.
rule-concerned-block = The block of a seat that is to be removed or changed always counts.
rule-concerned-objection = The objection of a seat that is to be removed or changed always counts.
rule-all-answer = Every seat must answer.
rule-lazy = Silence consents if a seat other than the proposer's says yes.
rule-min-ballots = At least { $count } seats must answer.
rule-quorum = Quorum: { $quorum }.

## What a proposal needs

test-quorum-votes = Quorum
test-quorum-weight = Quorum by weight
test-quorum-seats = Quorum by seats
test-share-votes = Share of yes
test-share-weight = Share of yes by weight
test-share-seats = Share of yes by seats
test-answers = Answers
test-other-yes = Consent besides the proposer's
test-objections = Objections
test-concerned = Objections of those it is about
test-stand-asides = Standing aside
test-yes = Yes
test-of-needed = { $has }; it takes { $needed }
test-of-allowed = { $has }; { $allowed } allowed
test-share-of-cast = { $has } of yes and no; it takes { $needed }
test-share-of-all = { $has } of all; it takes { $needed }
needs-nothing = it passes if nobody else votes
needs-more = to pass it needs the yes of { $more }, if nobody else votes
more-seats = { $count ->
        [one] 1 more seat
       *[other] { $count } more seats
    }
more-weight = { $count } more weight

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
weighing = , weighing { $weight }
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
cast-absent = not cast: it left
cast-carried = { $choice }, carried by seat { $seat }
split = split: yes { $yes }, no { $no }, abstain { $abstain }, not cast { $silent }
split-as = { $split }; it decided: { $word }

## Actions

from-pool = { $coins } from the pool of cycle { $cycle }
do-spend = pay { $coins } to { $to }
do-contribute = give { $coins } to group { $group }
do-stake = put { $coins } as a stake into group { $group }
do-pledge = pledge { $coins } of the stake in group { $group } for its next cycle
do-take-stake = take { $coins } of the stake in group { $group } back
do-open-cycle = open a cycle with all { $denom } that is pledged, until { $until }
do-admit-core = admit { $name }, { $who } to a core seat
do-admit-contributor = admit { $name }, { $who } as a contributor, without a vote
do-admit-observer = admit { $name }, { $who } as an observer, without a vote
admit-group = the group { $group }, once it has joined and promised to decide within { $time },
do-remove = remove seat { $seat }
do-change = change seat { $seat } as of its revision { $revision }: { $changes }
change-name = name it { $name }
change-standing = give it { $standing } standing
change-holder = give it to { $holder }
do-recover = give seat { $seat } the new wallet { $wallet } for the same person, who keeps stake, votes and roles; it applies after a notice in which the member can contest it
do-uphold-recovery = settle the contested recovery of seat { $seat }: wallet { $wallet } gets the seat and all its money
do-end-recovery = end the recovery of seat { $seat }: its present wallets keep the seat and all its money
stake-leaves = Seat { $seat } owns { $coins }, which will be paid to { $to }. That address belongs to the member who gives up the seat, not to a new holder. If the member has only lost a key, recover the seat instead.
stake-locked = Seat { $seat } owns { $coins } and has no payout address, so that money will be locked. If the member has only lost a key, recover the seat instead.
pending-offer = Wallet { $wallet } can join this seat until { $at }.
pending-pay-out = From { $at }, this seat is paid to { $to }.
pending-plan = From { $at }, this seat has a new recovery plan. { $plan }
plan-is = Guardians: { $guardians }. Recovery code: { $code }.
plan-none = none
recovery-by-decision = a decision of the group
recovery-by-charter_guardians = the group's guardians
recovery-by-own_guardians = the member's guardians
recovery-by-code = the recovery code
recovery-by-all_others = all other members
recovery-approved = Seat { $seat } has approved wallet { $wallet } for this seat. Enough approvals start a recovery.
recovery-announced = A recovery was started by { $by }. From { $at }, wallet { $wallet } can replace all wallets of this seat, unless one of them contests it.
recovery-contested = A recovery to wallet { $wallet } was started by { $by } and is contested.
recovery-upheld = The group has settled the recovery. From { $at }, wallet { $wallet } can replace all wallets of this seat.
change-weight = let it weigh { $weight }
do-join = join group { $group }, and decide within { $time } whatever it asks
do-leave = leave group { $group }
do-amend-charter = replace version { $version } of the charter by:
do-appoint-representative = make the holder of seat { $seat } a representative, who may propose upstream
do-apprentice = let the holder of seat { $seat } learn the role { $role }
do-appoint = give the role { $role } to the holder of seat { $seat }
do-release-representative = end the appointment of seat { $seat } as a representative
do-release = take the role { $role } from the holder of seat { $seat }
do-propose-upstream = propose "{ $title }" in group { $group }:
do-withdraw-upstream = take back the group's proposal { $proposal } in group { $group }
do-rescind = take back the passed proposal { $proposal }
do-upgrade = upgrade the group to code { $code }
do-call = call contract { $contract }: { $message }
do-call-with = call contract { $contract } with { $coins }: { $message }
do-appoint-house = ask group { $group } to be its house, with { $time } for each decision
do-dismiss-house = dismiss group { $group } as its house, if nobody in that group has a vote any more
do-become-house = be the house of group { $group }, and decide within { $time }
do-end-review = no longer be the house of group { $group }
do-answer = answer the concern of seat { $seat } of house { $house } about proposal { $proposal }: { $text }
do-veto = stop proposal { $proposal } of group { $group }: { $ground }
do-adopt = adopt "{ $title }" as { $kind }: { $uri }, sha-256 { $hash }
do-found = found the group "{ $name }", which nobody but itself can change, with the seats
do-found-with = found the group "{ $name }", which nobody but itself can change, and give it { $coins } with the seats
ground-misaligned_with_purpose = it is not what the purpose asks for
ground-breach_of_agreement = it breaks an agreement
ground-capture_or_malice = the group was captured, or means harm
document-purpose = the purpose
document-requirements = the requirements
document-cell_state = the cell state
document-other = the document "{ $name }"
answered-by = requirement { $requirement } is answered by { $agreement }

## Inbox: proposals about a seat

need-seat-change = A proposal would change your seat
need-seat-change-passed = A proposal has passed to change your seat
need-seat-recovery = A proposal would give your seat a new wallet
need-seat-recovery-passed = A proposal has passed to give your seat a new wallet
need-seat-handover = A proposal would give your seat to another person
need-seat-handover-passed = A proposal has passed to give your seat to another person
need-seat-removal = A proposal would remove you from the group
need-seat-removal-passed = A proposal has passed to remove you from the group

## relayer/words/src/reason.rs

why-bank-funds-short = there are not enough funds for this payment
