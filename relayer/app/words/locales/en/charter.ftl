## Who belongs

belonging = Members and their votes
belonging-seat = A member can be a person, another group or a program.
belonging-core = The group can have both voting and non-voting members.
belonging-leave = Members can leave at any time, with immediate effect. They don't need approval.
weighs-equal = Every voting member has 1 vote, whether it's a person or a group.
weighs-by-members = A member group has 1 vote for each of its own voting members. For example, a group of 50 has 50 votes, and a group of 4 has 4. Any other voting member has 1 vote.
weighs-fixed = Each member's number of votes is set by the decision that adds them, or by a later change.
weighs-by-contribution = A member's votes depend on how much they had pledged when the latest funding round started. Before the first round, or if no voting member pledged anything, all voting members have equal votes. Open proposals keep the numbers of votes they started with.
weight-changes = When a member group grows, it gains votes { $rise }. When it shrinks, it loses votes as soon as anyone requests an update. Open proposals keep the numbers of votes they started with.
rise-at-once = without a waiting period
rise-later = { $time } after anyone requests an update
weight-cap = The most votes that a member can have is { $cap }.
weight-denom = Only pledges in { $denom } count. A funding round in another currency doesn't change anyone's votes.
weight-pledge = A pledge counts at the amount it had before the funding round was proposed. Anything that a member pledges after that goes back to their unpledged stake. A member who lowers their pledge gets fewer votes. A round that a role or the representatives start on their own doesn't change anyone's votes.
wallets-at-once = A member can add or remove a sign-in method immediately. So can a thief who has one of them.
wallets-later = A member can add a sign-in method immediately. Removing another one takes { $time }, and any of the member's sign-in methods can cancel the removal. This stops a thief from taking over the account with one of them.

## Roles

roles = Roles
core-limit = The group can have at most { $limit } voting members.
role = Role { $name }: { $places ->
        [one] one holder
       *[other] { $places } holders
    }, { $term }; { $filling }.
term-without-end = with no fixed term
term-for = for { $time }
filling-decision = the group appoints them by a decision
filling-acclamation = a voting member nominates someone, who is appointed if nobody objects within { $time }
filling-rotation = voting members take turns
role-duties = Duties of { $name }: { $text }
role-commitment = Time commitment for { $name }: { $text }
role-apprentices = { $name } can have trainees, who learn the role.
role-allowance = { $name } can spend up to { $coins } every { $time } from the group's own money without a vote. Each payment needs a reason.
role-ends = A member loses a role when its term ends, when their membership ends, or when a decision removes them from it. They can also resign. A vacant role doesn't hold anything up.

## Procedures

deciding = How the group decides
deciding-procedures = { $count ->
        [one] One voting rule is used for every decision.
       *[other] There are { $count } voting rules. Each decision uses the first one that covers it.
    }
deciding-one-by-one = A proposal can't combine items that need different voting rules. Propose them separately.
deciding-keeps-rules = An open proposal keeps the rules it started with.
delegating = A member can delegate their vote to another member until a set date, for all voting rules or only some. This covers joint votes only if the member allows it. Delegations are public.
delegating-own-first = A delegate casts the votes delegated to them when voting started, and can't pass them on. A member's own vote always overrides their delegate's, whichever is cast first. Members can do this until voting closes, so delegated votes never end a vote early.
delegating-in-votes = In a decision by consent, members must respond themselves. Delegates can take part in the vote that may follow a block.
delegating-everywhere = Delegates also take part in decisions by consent. A delegate's block counts for each member they represent.
covers-everything = everything
covers-the-rest = everything else
covers-above = payments above { $coins }
covers-together = All payments in a proposal are added up, so ten small payments count as one large one. A payment in any other currency always counts as large.
kind-spend = payments
kind-seats = membership
kind-links = partnerships with joint groups and oversight groups
kind-amend_charter = rule changes
kind-propose_upstream = proposals to a joint group
kind-upgrade = software updates
kind-call = instructions to other programs
kind-concerns = answers to an oversight group's concerns
kind-veto = vetoes as an oversight group
kind-documents = documents
kind-subgroups = new committees
kind-cycles = new funding rounds
kind-statement = general decisions
electorate = { $who }. Eligibility is fixed when the proposal opens.
electorate-core = All voting members take part
electorate-groups = Only voting members that are groups take part
electorate-representatives = Only representatives can vote, with one vote each
electorate-role = Only members with the role { $role } can vote, with one vote each
proposers-core = Any voting member can make a proposal.
proposers-standing = Any member whose membership type is { $standing } or higher can make a proposal
proposers-representatives = Only representatives can make a proposal
proposers-role = Only members with the role { $role } can make a proposal
proposers-anybody = Any voting member can make a proposal. So can anyone else who pays a deposit of { $coins }, which is returned when the proposal ends
proposers-but-core = { $who }. Any voting member can propose changes to the rules or the membership.
stage-delay = A passed proposal is then on hold for { $time }. During that time, another decision can cancel it.
round-period = Voting is open for { $time }. { $end }
round-ends-decided = It closes early if the remaining votes can't change the outcome.
round-ends-answered = It closes early if everyone has responded.
round-revoting = It never closes early, and members can change their vote until it closes.
round-whole = It never closes early.
round-consensus = Members can say Yes, abstain, stand aside (disagree without stopping the proposal) or block. A block needs a reason.
round-circle = Members can consent or object. An objection needs a reason.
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
resolving-none = If the proposal is { $stopped }, it fails.
resolving = If the proposal is { $stopped }, the group has { $time } to resolve that. The proposer can revise it, up to { $versions } versions in all, and everyone then responds to the new version. A member who { $stopper } can withdraw their objection or mark it as resolved. Nobody else can do that for them.
resolving-lazy = Nothing is decided until a member other than the proposer says Yes. Without that, { $one } doesn't start the resolving period, and the proposal ends because too few voted.
resolving-one-left = If even { $one } remains after that
resolving-more-left = If the count is still above { $most } after that, or if any remain and too few say Yes
fallback-drop = { $left }, the proposal fails.
fallback-escalate = { $left }, another group decides.
fallback-rule = { $left }, everyone votes again for { $time }, and the count decides. { $rule }
latest-decided = A proposal is decided at most { $time } after it opens.
latest-escalated = This happens at most { $time } after the proposal opens.
figures = With today's { $seats ->
        [one] 1 eligible member
       *[other] { $seats } eligible members
    }, { $needed }.
figures-never = nothing can pass
figures-consent = a Yes from { $yes } is enough if nobody objects and nobody else responds
figures-yes = { $yes } must say Yes
figures-between = { $yes } must say Yes if everyone else says No, or { $alone } if nobody else votes

## Other groups

upstream = Voting on joint decisions
upstream-own-vote = When this group is a member of a joint group, its vote there always comes from its own members' votes. Nobody can vote on its behalf.
upstream-no-blocks = If the joint group decides by consent, this group's No counts as a block, with this group's decision as the reason.
split-as-voted = The group's vote is split the way its members voted: Yes, No and Abstain each count in the joint group. The share of members who didn't vote counts as not cast.
split-too-few = If too few members vote, the group's whole vote counts as not cast.
split-not-in-consent = The vote isn't split if the joint group decides by consent or needs a Yes from every party. The group then votes Yes if the proposal passes here. It votes No if the proposal is blocked, or gets at least as many No as Yes votes. It abstains if the proposal is rejected in any other way.
signal-threshold = The group votes Yes if the proposal passes here. It votes No if there are at least as many No as Yes votes. It abstains if everyone abstains.
signal-consent = The group votes Yes if the proposal passes here, and No if it's blocked. It abstains if everyone abstains or stands aside.
signal-missed-abstain = If there are more Yes than No votes, but not enough to pass, the group abstains.
signal-missed-no = If there are more Yes than No votes, but not enough to pass, the group votes No.
signal-quorum-not-cast = If too few members vote, the group casts no vote.
signal-quorum-abstain = If too few members vote, the group abstains.
below = When other groups are members
below-asked = Each member group is asked to vote, and decides by its own rules. A proposal here is open for at least the time that the slowest group is allowed, plus { $time }.
below-buffer = Groups are asked in the first half of those { $time }. A group that isn't asked by then doesn't vote. Anyone can send the request to a group, and send its result back.
refer-ratify = The oversight group { $house } must then approve the decision within { $time }. Otherwise the decision lapses.
refer-escalate = A proposal that stays blocked goes to the group { $house }, which decides within { $time } by its own rules. The proposal goes ahead if that group approves it, and fails otherwise. That group isn't asked about proposals that pass.
refer-optimistic = The oversight group { $house } then has { $time } to veto the decision. It can do so if the decision doesn't fit the purpose, breaks an agreement, or comes from a takeover or bad faith. Without a veto, the decision goes ahead.
refer-blocks = The review also lasts at least { $blocks } blocks on the blockchain, so a network outage can't shorten it.
refer-outage = An outage can't shorten the review.
houses = Oversight
houses-guard = Rule changes and software updates are reviewed by every oversight group named in these rules. Anything that would remove, shorten or bypass a review needs their approval.
houses-only-stop = An oversight group can stop a decision. It can't make decisions for this group or spend its money.
houses-concerns = When this group oversees another, a review is extended once if { $count } of this group's members raise concerns.
admission = Requirements for groups that want to join
admission-document = The group must have adopted { $kind } with the SHA-256 checksum { $hash }.
admission-lead-time = The group must vote on joint decisions within { $time }.
admission-decides-nothing = Anyone can check whether a group meets these requirements. Adding it, or changing its membership type, still takes a decision.

## Carrying out, trust, and the end

execution = After a proposal passes
execution-window = A passed proposal can be carried out once, within { $time }, and anyone can trigger that. Either all of it happens or none of it. If it fails, no money moves, and it can be retried within that time.
execution-rescind = Until it's carried out, the group can cancel it using the same voting rule.
trust = Trusted servers and software
trust-accounts = The group's server signs with { $all }. The signature shows that a result comes from this group. The server isn't a member and makes no decisions.
trust-proxy = The group can vote to work with groups on other sites.
trust-code = Groups that run different software can be partners of this group if the software's checksum is { $all }.
ending = Closing the group
ending-sunset = The group closes on { $at }. After that it accepts no new proposals or money, and open proposals expire.
ending-heir = If no voting members are left, anyone can have the group's own money paid to { $heir }.
ending-no-heir = The group hasn't said who gets any money that is left when it closes, so nobody would.
ending-heir-at-sunset = After that date, or if no voting members are left, anyone can have the group's own money paid to { $heir }.

## What follows

follows = What this means in practice
follows-charter = Rule changes are decided by { $by }.
follows-seats = Membership is decided by { $by }.
follows-payments = Payments are decided by { $by }.
follows-payments-by-size = Large payments are decided by { $larger }, and smaller ones by { $smaller }.
follows-what-pays = Anything that takes money out counts as a payment, including gifts to other groups and money sent to a program.
follows-both = If there are two voting members, both must say Yes.
follows-one-stops = In a decision by consent, one member can stop a proposal. Nobody can keep a proposal open indefinitely.
follows-lazy = In a circle, silence counts as consent. But the proposer's own Yes isn't enough to pass a proposal.
follows-tie = A tie between Yes and No doesn't pass.
follows-abstaining = Where a rule compares Yes and No votes, abstentions count towards turnout but not towards the result. If everyone else abstains, a single Yes is enough. If everyone abstains, the proposal doesn't pass.
follows-like-no = Where a rule counts all eligible members or votes, abstaining or not voting has the same effect as voting No.
follows-too-few = If too few members vote, nothing is decided, and the proposal can be made again.
follows-never-alone = No member can decide alone, however many votes they have. Most members must also say Yes.
follows-large-alone = A member with enough votes can decide { $names } alone, however the others vote.
follows-silence = Silence alone never moves money. A payment always needs at least one Yes.
follows-anybody = The group never has to wait for one person. Anyone can trigger the routine steps.
change-rules-summary = Change these rules
change-bylaws-summary = Change these election rules
change-conflicts = This change conflicts with proposal { $number }. If both pass, the second one to be carried out may fail. It can then be proposed again.
change-ruled-out = This change doesn't fit the group's current rules, so it can't take effect.
set-procedure = Voting rule { $name }: { $text }
set-new-procedure = A new voting rule comes before { $name }. { $text }
set-procedures = All voting rules are replaced. { $text }
set-covers = It decides { $kinds }.
set-threshold = Passes if { $yes } say Yes.
set-no-quorum = There is no quorum.
set-period = Voting is open for { $time }.
set-early-finish = Voting closes early once the outcome is certain.
set-no-early-finish = Voting never closes early.
set-revoting = Members can change their vote.
set-no-revoting = Members can't change their vote.
set-resolving = If objections still stop a proposal after { $time } to resolve them
set-no-resolving = There is no period for resolving objections.
set-no-stages = A passed proposal has no waiting period and no review.
set-no-role = The role { $name } is removed.
set-no-accounts = No server signs for the group.
set-no-code = Only groups that run the same software can be partners of this group.
set-no-sunset = The group has no closing date.
set-no-heir = If no voting members are left, the group's own money goes to the beneficiary that it had when it was created, if any.
set-no-admission = There are no requirements for groups that want to join.
set-no-denom = Pledges don't affect anyone's votes.
set-no-core-limit = The group can have any number of voting members.
set-no-delegation = Members can't delegate their vote.

# Texts that presets write into a charter. Each key is made from the English text, which must match the preset exactly.
# Only “foundations” is shown in other words.
preset-text-ordinary = ordinary
preset-text-budget = budget
preset-text-foundations = major decisions
preset-text-membership = membership
preset-text-own-matters = own matters
preset-text-veto = veto
preset-text-chair = chair
preset-text-secretary = secretary
preset-text-small-payments = small payments
preset-text-treasurer = treasurer
preset-text-caretaker = caretaker
preset-text-facilitator = facilitator
preset-text-board = board
preset-text-oversees-the-business-between-the-members-meetings = oversees the business between the members' meetings
preset-text-calls-and-leads-the-meetings = calls and leads the meetings
preset-text-calls-and-leads-the-members-meetings = calls and leads the members' meetings
preset-text-keeps-what-was-decided = keeps what was decided
preset-text-keeps-what-was-decided-and-calls-the-meetings = keeps what was decided, and calls the meetings
preset-text-keeps-the-accounts = keeps the accounts
preset-text-keeps-the-accounts-and-proposes-the-budget = keeps the accounts, and proposes the budget
preset-text-sees-to-repairs = sees to repairs
preset-text-leads-the-rounds-so-that-everybody-is-heard = leads the rounds, so that everybody is heard
preset-text-some-hours-a-month = some hours a month
preset-text-a-few-hours-a-month = a few hours a month
preset-text-some-hours-a-week = some hours a week
