## The command line's summary of a charter

cli-basis-equal = Every voting member has 1 vote.
cli-basis-by-members = A member group has 1 vote for each of its voting members, and any other member has 1.
cli-basis-fixed = A member has the number of votes set when they were admitted.
cli-basis-by-contribution = A member has as many votes as they committed to the last funding cycle.
cli-basis-capped = { $basis } No member has more than { $cap }.
cli-procedures = Decisions (the first matching procedure applies):
cli-only-groups = Only member groups decide.
cli-only-representatives = Only representatives decide.
cli-office-decides-too = Members with the role { $role } can also decide such a matter, within their limits. To ask them instead, use the web app.
cli-only-role = Only holders of the role { $role } decide.
cli-round-early = Voting is open for { $time }, or until the remaining votes can't change the outcome.
cli-round-revoting = Voting is open for { $time }, and members can change their vote until then.
cli-round-whole = Voting is open for { $time }, and never closes early.
cli-delay = Then it waits for { $time }.
cli-review-time = { $blocks ->
        [0] { $time }
       *[other] { $time } and at least { $blocks } blocks
    }
cli-refer-ratify = Then group { $house } must approve it within { $time }.
cli-refer-escalate = If it stays blocked, it continues only if group { $house } approves it within { $time }.
cli-refer-optimistic = Then group { $house } may stop it within { $time }.
cli-upstream = Votes on joint decisions:
cli-split = The group's vote is split the way its members voted.
cli-signal = The group's vote is yes if the proposal passes, no on a tie or more no than yes, { $missed } with too few yes votes, and { $silent } without a quorum.
cli-windows = Joint decisions allow { $buffer } for passing votes between groups (the relay buffer). A passed proposal may be executed for { $window }.
cli-notices = The waiting period is { $wallet } to remove a wallet, and { $weight } to increase a member group's votes.
cli-accounts = Group accounts, which sign the group's results: { $all }.
cli-trusted-code = Linked groups may also run code { $all }.

## Actions and documents

cli-statement = a statement, without actions
cli-and-charter = and the rules
cli-document = { $kind }, version { $version }: { $title }
cli-adopted = adopted by proposal { $id } on { $at }
cli-adopted-between = adopted by proposal { $id } between members { $seats } on { $at }

## A proposal's origin and status

cli-origin-outside = opened by { $proposer }
cli-origin-mirror = this group's vote on #{ $id } of group { $group }
cli-origin-review = whether to ratify #{ $id } of group { $group }
cli-status-open = open until { $until }
cli-status-fallback = could not be resolved; everyone votes again until { $until }
cli-status-certain = decided: { $outcome }; voting closes when the result is carried out, and at the latest on { $until }
cli-status-decided = decided: { $outcome }; voting stays open until { $until }
cli-status-resolving = blocked; it can be resolved until { $until }
cli-status-delayed = passed; delayed until { $until }
cli-status-escalated = blocked and escalated; the oversight group can decide until { $until }
cli-status-awaiting-blocks = passed; the review period is over, but it needs more blocks
cli-status-referred = passed; under review by an oversight group until { $until }
cli-status-needs-yes = passed, but needs an oversight group's Yes, which is due by { $until }
cli-status-vetoed = passed, but vetoed by an oversight group
cli-status-lapsed = passed, but lapsed: an oversight group did not ratify it in time
cli-status-unreviewed = passed, but lapsed without a review
cli-status-passed = passed, and may be executed
cli-status-executed = executed
cli-status-expired = passed, but not executed in time
cli-status-failed = passed, but its execution failed and no money was moved: { $reason }. Anyone can retry it until it expires. To prevent that, propose --rescind { $id }
cli-no-reason = no reason was recorded
cli-roll-up-due = its result must be submitted to #{ $id } of group { $group } before { $until }
cli-roll-up = submitted as { $ballot } on { $at }: { $verdict }
cli-roll-up-signed = submitted as { $ballot } on { $at }: { $verdict }, signed by a group account
cli-verdict-counted = counted
cli-verdict-late = late
cli-verdict-superseded = superseded
cli-verdict-moot = moot

## Tallies

cli-seats = { $count ->
        [one] 1 member
       *[other] { $count } members
    }
cli-weight = { $weight ->
        [one] 1 vote
       *[other] { $weight } votes
    }
cli-without-ballot = without a ballot
cli-no-answers = no answers yet, out of { $of }
cli-answers = { $counts }, of { $of }: { $part } of all votes took part
cli-no-votes = no votes yet, out of { $of }
cli-votes = { $counts }, of { $of }: { $yes } in favour, with { $part } turnout
cli-votes-neutral = { $counts }, of { $of }: nobody for or against, with { $part } turnout

## Seats and links between groups

cli-seat = member { $seat }
cli-seat-left = left on { $at }
cli-seat-weight = { $weight } votes
cli-seat-no-vote = { $standing }, without a vote
cli-seat-offered = waiting for that group to join
cli-seat-rise = votes can rise to { $weight } from { $at }
cli-seat-invited = has invited wallet { $wallet }
cli-seat-dropping = wallet { $wallet } will be removed on { $at }
cli-uplink-offered = { $group }: applied, not admitted yet; decides within { $time }
cli-uplink-linked = { $group }: linked; decides within { $time }
cli-house-offered = { $group }: offered, not accepted yet; answers within { $time }
cli-house-linked = { $group }: linked; answers within { $time }

## The treasury

cli-treasury-empty = empty
cli-treasury-more = for more, run `folkmoot treasury sums` or `folkmoot treasury gifts`
cli-fund = { $fund } in the common fund; { $given } donated or issued, and { $paid } paid so far
cli-in-stakes = { $amount } in free stakes
cli-in-pools = { $amount } in funding cycle pools
cli-in-claims = { $amount } in claims that are due
cli-in-deposits = { $amount } in deposits

## Errors that the site words for the command line

cli-archive-missing = The archive lacks { $missing } of the { $all } private texts that the chain refers to. If members have erased their data, add --allow-missing. Otherwise, use a fresh archive.

## Presets

cli-preset-equal-partnership = For a few groups that work together as equals. Each has one vote, whatever its size. If there are two, both must agree.
cli-preset-proportional-joint-venture = For groups of different sizes. Each gets one vote per member. Changes to the rules or the membership also need most of the groups.
cli-preset-joint-venture-double-majority = For groups of very different sizes, such as 50 members and 4. A decision needs most of the members and most of the groups.
cli-preset-worker-cooperative = For people who work together, with one vote each. A majority makes everyday decisions. Budgets, membership and rules need 66%.
cli-preset-consumer-cooperative = For a shop or service that its customers own. A majority makes everyday decisions and admits members. Budgets and rules need two thirds. A quarter of the members must vote.
cli-preset-housing-cooperative = For people who own their homes together, with one vote per household. A majority makes everyday decisions. Budgets need two thirds, and membership and rules need three quarters. A neighbour can vote for an absent member.
cli-preset-association = For a club or association whose members take turns as chair, secretary and treasurer. A majority decides, and rule changes need two thirds.
cli-preset-consensus-community = For people who live or work closely together. One block stops a proposal, with a week to resolve it. Only membership and joint decisions fall back to a three-quarters vote.
cli-preset-sociocratic-circle = For a team that works by consent. A proposal passes if nobody objects. An objection must give a reason, so that the proposal can be improved.
cli-preset-cell = For a core team of fewer than ten that works by consent. Contributors can propose but not vote. An oversight group can review its budgets and rules.
cli-preset-stakeholder-group = For the people that a team serves, as its oversight group. A majority can veto or ratify the team's decision. Its own decisions pass unless two members block.
cli-preset-federation = For independent groups that decide a few things together, with one vote each. Membership and rules need two thirds. Representatives decide small payments, if the rules set a limit for them.
cli-preset-federation-with-dues = For cooperatives that fund a federation with dues, with one vote each. Membership and rules need two thirds. Create it in the web app, which also sets up its officers and books.
cli-preset-plain = For a group that wants one rule for every decision: { $rule }.

## Problems that a contract reports during `folkmoot execute`

cli-attention-execution_failed = Reason: { $reason }
cli-attention-ask_failed = A member group couldn't be asked to vote: { $reason }
cli-attention-vote_lost = The group's vote doesn't count, because it is { $reason }.
cli-attention-farewell_failed = Group { $reason } couldn't be notified that the link has ended.
cli-attention-weight_rising = The group that is member { $subject } has grown. Its votes will increase after a waiting period.
cli-attention-notice_unanswered = Oversight group { $reason } didn't respond. Try again with --refer.
cli-attention-notice_refused = The oversight group didn't accept the proposal for review: { $reason }
cli-attention-seat_gone = An action was skipped, because member { $subject } has left.
cli-attention-seat_recovering = Member { $subject } will get the key { $reason }, unless they contest the recovery.
