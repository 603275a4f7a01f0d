## Who belongs

belonging = Who belongs, and what a seat weighs
belonging-seat = A seat is a place in the group. A person holds it with their wallets, or another group holds it, or another contract.
belonging-core = Core seats vote. Contributors and observers belong too, and weigh nothing.
belonging-leave = Whoever holds a seat may leave at any time, at once; nobody has to agree.
weighs-equal = Every core seat weighs 1, a group's as much as a person's.
weighs-by-members = A group's seat weighs as much as that group has core seats, any other seat 1: of two groups with 50 and 4, one weighs 50 and the other 4.
weighs-fixed = A seat weighs what was decided when it was admitted or changed.
weighs-by-contribution = A seat weighs what it had pledged when the last cycle of the treasury opened. Before the first cycle, and where no core seat pledged anything, all weigh the same. Open proposals keep the weights they began with.
weight-changes = When such a group grows, its weight rises { $rise }; when it shrinks, its weight falls as soon as anybody calls for it. Open proposals keep the weights they began with.
rise-at-once = at once
rise-later = { $time } after anybody calls for it
weight-cap = No seat weighs more than { $cap }.
weight-denom = What counts is { $denom }: a cycle of another coin changes no weight.
weight-pledge = A pledge counts as it stood before the opening of its cycle was proposed: whoever pledges more after that has it back as free stake, and whoever pledges less weighs less. A cycle that a role or the representatives open alone changes no weight.
wallets-at-once = A person may add a wallet to their seat or drop one at once; so may a thief with one of their wallets.
wallets-later = A person may add a wallet to their seat at once. Dropping another wallet takes { $time }, and any wallet of the seat can stop it: one stolen wallet doesn't take the seat.

## Roles

roles = Roles and the core team
core-limit = There are at most { $limit } core seats.
role = Role { $name }: { $places ->
        [one] one holder
       *[other] { $places } holders
    }, { $term }; { $filling }.
term-without-end = without end
term-for = for { $time }
filling-decision = a decision appoints them
filling-acclamation = a core seat nominates somebody, and nobody objects for { $time }
filling-rotation = the core seats take turns
role-duties = What { $name } does: { $text }
role-commitment = How much of one's time { $name } takes: { $text }
role-apprentices = { $name } may have apprentices, who learn it.
role-allowance = { $name } may spend { $coins } within { $time } from the common fund without a vote, each time with a reason.
role-ends = A role ends with its term, with the seat, or when a decision takes it away; whoever holds it may give it up. A vacancy blocks nothing.

## Procedures

deciding = How the group decides
deciding-procedures = { $count ->
        [one] There is one procedure, and it decides everything.
       *[other] There are { $count } procedures. Each thing is decided by the first of them that names it.
    }
deciding-one-by-one = A proposal with things of two procedures is refused: put them one by one.
deciding-keeps-rules = An open proposal keeps the rules under which it began.
delegating = A seat may let another one carry its weight until a date, for all procedures or some, for mirrors only if it says so. All can see who lets whom.
delegating-own-first = A delegate carries what was given when the proposal opened, and does not hand it on. One's own ballot always comes first, before the delegate's or after it; until the end it may still come, so nothing is decided early by what is carried.
delegating-in-votes = Where consent is asked for, each seat speaks for itself; in the vote that may follow a block, delegates speak.
delegating-everywhere = Delegates also speak where consent is asked for, and whoever blocks blocks for each seat they speak for.
covers-everything = everything
covers-the-rest = everything else
covers-above = payments above { $coins }
covers-together = The payments of a proposal count together: ten small ones weigh as one large one. Coins of any other kind count from the first.
kind-spend = payments
kind-seats = who belongs
kind-links = to which groups it belongs, and its houses
kind-amend_charter = changes of this charter
kind-propose_upstream = proposals to a group above
kind-upgrade = the contract's code
kind-call = calls to other contracts
kind-concerns = answers to concerns of a house
kind-veto = stopping a decision, as a house
kind-documents = documents
kind-subgroups = new groups below
kind-cycles = new cycles of the treasury
kind-statement = statements
electorate = { $who }, as they are when the proposal opens.
electorate-core = All core seats decide
electorate-groups = Only the groups among the core seats decide
electorate-representatives = Only the representatives decide, with one vote each
electorate-role = Only the holders of { $role } decide, with one vote each
proposers-core = Any core seat may propose.
proposers-standing = Any seat whose standing is { $standing } or closer may propose
proposers-representatives = Only representatives may propose
proposers-role = Only the holders of { $role } may propose
proposers-anybody = Any core seat may propose, and anybody else who leaves { $coins }, which comes back when the proposal has ended
proposers-but-core = { $who }; any core seat may propose changes of this charter and of who belongs.
stage-delay = A decision then rests for { $time }: until that has passed, another decision can take it back.
round-period = Ballots are taken for { $time }. { $end }
round-ends-decided = It ends sooner when no missing ballot could change the outcome.
round-ends-answered = It ends sooner when all have answered.
round-revoting = It never ends sooner, and a seat may change its ballot until then.
round-whole = It never ends sooner.
round-consensus = A ballot says yes, abstains, stands aside (not for me, but I am not in the way) or blocks; whoever blocks says why.
round-circle = A ballot consents or objects; whoever objects says why.
stopped-block = blocked
stopped-objection = objected to
stopper-block = blocked it
stopper-objection = objected
one-block = one block
one-objection = one objection
count-block = { $count ->
        [one] 1 block
       *[other] { $count } blocks
    }
count-objection = { $count ->
        [one] 1 objection
       *[other] { $count } objections
    }
resolving-none = If it is { $stopped }, that is its end.
resolving = If it is { $stopped }, there are { $time } to resolve it. Whoever proposed it may change it; then all are asked about the new version, of which there are { $versions } at most. Whoever { $stopper } may take that back, or say that it is integrated; nobody can do that for them.
resolving-lazy = Until a seat other than the proposer's says yes, nothing is decided: { $one } alone is not resolved, and the proposal ends without a quorum.
resolving-one-left = If { $one } is left after that
resolving-more-left = If more than { $most } are left after that, or one is and too few say yes
fallback-drop = { $left }, the proposal is dropped.
fallback-escalate = { $left }, another group decides.
fallback-rule = { $left }, all are asked once more, for { $time }, and a count decides. { $rule }
latest-decided = At the latest it is decided { $time } after it opened.
latest-escalated = At the latest it comes to that { $time } after it opened.
figures = With the { $seats ->
        [one] 1 seat
       *[other] { $seats } seats
    } of today, { $needed }.
figures-never = nothing can pass
figures-consent = { $yes } yes are enough if nobody is in the way and nobody else answers
figures-yes = { $yes } must say yes
figures-between = { $yes } must say yes if everybody else says no, { $alone } if nobody else votes

## Other groups

upstream = When a group above asks
upstream-own-vote = When this group sits in another one, it votes there as its own members have voted here, and in no other way: nobody can vote there in its name.
upstream-no-blocks = Where the group above asks for consent, a no is a block there, with this decision as its reason.
split-as-voted = Its vote above is split as its members voted: who says yes, no or abstains here counts so there, and who stays silent counts as not cast.
split-too-few = Too few here: all of it counts as not cast.
split-not-in-consent = Where the group above asks for consent, or for the yes of each party, nothing is split. It passes here: yes. It is blocked, or as many say no as yes, or more: no. Otherwise rejected: abstain.
signal-threshold = It passes here: yes above. As many no as yes, or more: no. All abstain: abstain.
signal-consent = It passes here: yes above. It is blocked: no. All abstain or stand aside: abstain.
signal-missed-abstain = More yes than no, and still too few: abstain.
signal-missed-no = More yes than no, and still too few: no.
signal-quorum-not-cast = Too few vote at all: above, this group has not voted.
signal-quorum-abstain = Too few vote at all: abstain.
below = When groups sit in this one
below-asked = Each is asked and decides by its own charter. A proposal here is open for at least the longest that one of them may take, and { $time } more.
below-buffer = Groups are asked in the first half of those { $time }; a group that isn't asked by then doesn't vote. Anybody may ask them and carry their votes up.
refer-ratify = A decision then needs the yes of the group { $house }, its house, within { $time }: without that it lapses.
refer-escalate = What stays blocked is escalated to the group { $house }, which decides within { $time } by its own rules: with its yes the proposal goes on, without it the proposal is dropped. The group is not asked about what has passed.
refer-optimistic = Then the group { $house }, its house, has { $time } to stop it by a decision of its own: because it is misaligned with the purpose, breaks an agreement, or is capture or malice. If it stays silent, the decision goes on.
refer-blocks = That time ends only when { $blocks } blocks have passed as well: a chain that stands still takes nothing from it.
houses = Houses
houses-guard = Changes of this charter and of the contract's code pass every house that it names; what would remove or shorten a review, or go round it, needs their yes.
houses-only-stop = A house can stop a decision. It can decide nothing here, and pay nothing.
houses-concerns = Where this group is a house, the concerns of { $count } of its seats make a window longer, once.
admission = What it asks of a group that wants to belong
admission-document = It has adopted { $kind } with the sha-256 { $hash }.
admission-lead-time = It decides what a group above asks within { $time }.
admission-decides-nothing = Anybody can check whether a group fulfils this. It is admitted, and its standing changed, only by a decision.

## Carrying out, trust, and the end

execution = When a proposal has passed
execution-window = Anybody may have it carried out, once, within { $time }: all of it or nothing. If it fails, nothing has moved, and it can be tried again until then.
execution-rescind = Until it is carried out, the same procedure can take it back.
trust = Whom it trusts
trust-accounts = Its relayer signs with { $all }. That signature says that a result is the group's own. It holds no seat and decides nothing.
trust-code = Groups with other code than its own may be linked to it if that code is { $all }.
ending = How it ends
ending-sunset = The group ends on { $at }. From then on it opens and takes nothing, and what is open has expired.
ending-heir = When nobody is left who votes, anybody may have what is in the common fund paid to { $heir }.
ending-no-heir = The group has named no heir. If it ends with money in its common fund, nobody gets that money.
ending-heir-at-sunset = Then, or when nobody is left who votes, anybody may have what is in the common fund paid to { $heir }.

## What follows

follows = What follows from it
follows-charter = This charter is changed by { $by }.
follows-seats = Who belongs is decided by { $by }.
follows-payments = Payments are decided by { $by }.
follows-payments-by-size = Payments are decided by { $larger }, smaller ones by { $smaller }.
follows-what-pays = A payment is whatever moves coins out: also a gift to another group, and coins sent along with a call.
follows-both = Of two seats both must say yes.
follows-one-stops = Where consent is asked, one seat can stop a proposal, and no seat can keep one open for ever: every proposal ends.
follows-lazy = Whoever stays silent in a circle consents; but nobody passes a proposal with their own yes alone.
follows-tie = As many yes as no is no decision: a tie does not pass.
follows-abstaining = Where yes and no are compared, whoever abstains helps the quorum and leaves the decision to the others: if all others abstain, a single yes decides. If all abstain, nothing passes.
follows-like-no = Where all seats or all weight count, abstaining and staying silent work like a no.
follows-too-few = If too few take part, nothing is decided, and it may be proposed again.
follows-never-alone = However much a seat weighs, it decides nothing alone: most of the seats must say yes as well.
follows-large-alone = A seat that weighs enough decides { $names } alone, whatever the others say.
follows-silence = Nothing moves coins on silence alone: a payment takes at least one yes.
follows-anybody = Nothing waits for one person: whatever has to be called, anybody may call.
