## Around every page

skip = Skip to content
as-of = Last updated { $at } (block { $height } of { $chain }).
may-be-old = We can't update this group right now, so this page may be out of date.
site-paused = Voting and other changes are paused, because this site's clock may be wrong. Nothing is lost. Please tell the site's host.
site-catching-up = This site is catching up after it was down. You can vote and make changes again in a moment.
site-was-down = This site was down from { $from } to { $to }.
site-was-down-deadlines = Voting deadlines weren't extended, and a vote that was cut short counts only if its result was certain. Open such a proposal to propose it again.
group-was-suspended = { $group } was suspended from { $from } to { $to }.
vote-interrupted = That left members too little time to vote, and the missing votes could have changed the result. This decision won't be carried out.
vote-being-interrupted = That leaves members too little time. This decision will be carried out only if so many vote that the others couldn't change the result.
joint-vote-interrupted = Members had too little time to vote, because the site was down or the group was suspended. The missing votes could have changed the result, so your group casts no Yes vote.
wait-extended = The waiting period is extended, so that members get the lost time to cancel this decision.
site-was-down-failed = That may be why this proposal didn't go ahead.
review-interrupted = That left the oversight group too little time for its review, so this decision won't be carried out.
review-being-interrupted = That leaves the oversight group too little time. Unless its review is extended, this decision won't be carried out.
submit-propose-again = Propose again
proposed-again = See the new proposal
restored-site = This site was restored from a backup. Everything done here between { $backup } and { $restore } was lost, including votes, payments, comments and changes to members. Please do it again, and delete again anything that you deleted. Bank transfers were not undone, so check the bank before repeating one. If you use a private calendar link, create a new one.
restored-relayer = This site was restored from a backup. Comments, files, polls and votes not yet counted from between { $backup } and { $restore } were lost. Counted votes and payments are safe. Please check your votes, and delete again anything that you deleted. If you use a private calendar link, create a new one.
rows = { $first } to { $last } of { $all }
rows-range = { $first } to { $last }
rows-before = Previous
rows-next = Next
of = { $part } of { $all }
block = block { $height }
its-relayer = the group's server
page-home = Home
page-proposals = Decisions
page-seats = Members
page-roles = Roles
page-treasury = Money
page-house = Oversight
page-delegations = Delegations
page-talk = Discussion
page-charter = Rules
page-health = Health
page-record = Decision record
page-propose = New proposal
page-preferences = Language and time zone
page-playground = Playground
page-my-words = My comments
page-sign = Review and sign
page-sign-in = Sign in
page-receipt = Your receipt
page-problem = Something went wrong

## Tables: their headings, and what is said of an empty one

table-needs = To do
none-needs = You're all caught up.
table-decided = Decided since your last visit
table-mine = Your groups, roles and money
table-groups = Groups on this site
none-groups = No groups yet. Check again in a moment.
table-open = Open proposals
none-open = No open proposals.
table-links = Partners
table-documents = Documents
table-answers = Requirements and the agreements that meet them
table-seats = Members
table-former = Former members
table-holds = In this group
table-vacancies = Vacant roles, by time commitment
none-vacancies = No roles are vacant.
table-holders = Who holds each role
table-proposals = Newest first
none-proposals = No proposals found.
proposals-unreadable = { $group } has proposals that this site can't read or show: { $proposals }. They may be open for your vote. Ask the site's host to update the site.
table-ballots = Votes
table-ballot-transactions = Vote transactions
table-silent = Who hasn't voted
table-objections = Objections
table-steps = History
table-notices = All reviews
none-notices = No decisions have been sent to this group for review.
table-referred = Our decisions under review
none-referred = No decisions are under review.
table-sums = Balance
none-sums = No money has come in or gone out yet.
table-liquidity = Available and committed
table-calendar = Upcoming payments
table-cycles = Funding rounds
table-stakes = Stakes
table-claims = Money owed
table-movements = Transactions
table-delegations = Who votes for whom
none-delegations = Nobody has delegated their vote.
table-months = Decisions by month
table-deadlock = Proposals at risk
none-deadlock = No proposal is blocked. None is tied or short of voters in the last quarter of its voting time.
table-fewest = Fewest members who could decide
table-concentration = Concentration
table-delays = Time taken to send our results to joint groups
table-drafts = Drafts
none-drafts = No drafts yet. When you're signed in, you can share any new proposal as a draft.
table-rounds = Sharing rounds
none-rounds = No rounds yet.
table-circle = Speaking order

## Columns and facts

col-about = About
col-address = Address
col-chain = Chain
col-recorded-title = Recorded title
col-agreement = Agreement
col-allowance = Left to spend
col-amount = Amount
col-answer = Answer
col-apprentice = Trainee
col-asked-by = Asked by
col-balance = Balance
col-buffer = Our result is due by
col-claims = Money owed
col-commitment = Time commitment
col-common-fund = Group's own money
col-concern-of = Raised by
col-concerns = Concerns
col-cycle = Funding round
col-decided = Decided
col-decisions = Decisions
col-delay = Delay
col-delegate = Delegate
col-denomination = Currency
col-deposits = Deposits
col-document = Document
col-ends = Ends
col-fewest-pass = To pass if everyone else votes no
col-fewest-quorum = To reach the quorum
col-free = Available
col-free-stakes = Unpledged stakes
col-group = Group
col-hash = Checksum (SHA-256)
col-health = Health
col-house = Oversight group
col-in = In
col-largest = Largest percentage
col-member = Member
col-members = Members
col-month = Month
col-next = Next in turn
col-objection = Objection
col-of-all = Percentage of total
col-on-demand = Owed to others
col-open = Open proposals
col-opened = Opened
col-out = Out
col-outcome = Outcome
col-pledged = Pledged
col-pools = Committed by members
col-procedure = Voting rule
col-promised = Approved, not yet paid
col-proposal = Proposal
col-proposed-in = Proposed in
col-in-books-of = In the books of
col-proposer = Proposed by
col-purpose = Purpose
col-quorum-rate = Enough voted
col-ratification = Oversight group's vote
col-reason = Reason
col-receipt = Receipt
col-rejection-rate = Rejected or blocked
col-relation = Relationship
col-requirement = Requirement
col-role = Role
col-rule = Rule
col-sender = Sent by
col-share = Part of the round
col-since = Since
col-standing = Membership type
col-status = Status
col-text = Text
col-title = Title
col-transaction = Transaction
col-turnout = Voted
col-until = Until
col-vacancies = Vacancies
col-version = Version
col-veto = Veto
col-vote = Vote
col-wallet = Passkey or wallet
col-weight = Votes
col-what = What
col-when = When
col-who = Payer or payee
col-why = Reason
col-your-vote = Your vote

## Home

no-seat-anywhere = You aren't a member of any group on this site yet. To join one, send this address to one of its members. It's safe to share:
choose-wallet = Sign in
need-vote = Vote
need-amend = Your proposal is blocked
need-objection = Your objection is still open
need-notice = Review a decision
need-candidates = Stand for election, or nominate somebody
need-candidacy = You have been asked to stand for election
need-key-step = Take your next step to set up the tellers' key
need-count = Count the secret ballots
need-nomination = Someone has been nominated
need-wallet = One of your sign-in methods is being removed
need-offer = A new sign-in method can be added to your account
need-pay-out = Your payment details are changing
need-recovery-plan = Your guardians or recovery code are changing
need-recovery = Someone is recovering your account
need-recovery-approval = Someone has approved a new sign-in method for your account
need-recovery-contested = Your account recovery is waiting for a decision
need-recovery-approve = A recovery needs your approval
need-recovery-settle = A contested recovery needs a decision
need-recovery-complete = The waiting period is over: complete your recovery
has-seat = Member: { $seat }
has-representation = Representative
has-role = Role { $role }
has-delegated = Delegates to { $seat }
has-delegator = Votes for { $seat }
has-stake = Unpledged stake of { $coins }
has-share = { $coins } in funding round { $cycle }
has-claim = Owed { $coins }
playground = This is a demo. The money isn't real, and everything is deleted when the demo ends.
try-a-vote = Try a vote
let-time-pass = Skip ahead in time

## A group

relation-above = We are a member
relation-below = Member of our group
relation-house = Reviews our decisions
relation-reviewed = We review its decisions
relation-not-reviewing = Reviews haven't started
relation-founder = Created our group
relation-founded = Created by us
link-linked = agreed
link-offered = offered, not yet accepted
last-change = Latest rule change
wallet-offer-ends = The offer ends { $at }.
wallet-is-offered = A sign-in method is being added to this account. Confirm with it to finish.
wallet-is-dropped = A sign-in method will be removed on { $at }.
seat-frozen = This account is frozen until its recovery is completed or cancelled. The member can still vote and make proposals. They can't move money, leave, or change their sign-in methods or payment details.
own-seat-frozen = Your account is frozen until its recovery is completed or cancelled. Until then you can't take back or commit your own money, collect money owed to you, change your payment details, spend an allowance, resign from a role or choose a delegate.
recovery-how-to-settle = The group votes to settle a contested recovery. It can cancel the recovery, or move the account to the new passkey.
recovery-not-in-effect = The new sign-in method can't use the account yet. It must complete the recovery after the waiting period.
nominated = Member { $seat } was nominated by member { $by }. Members can object until { $until }.
delegations-graph = Each arrow points from a member to their delegate. The table below has the same information.
field-delegated-votes = Which votes
hint-delegated-votes = It counts in votes that haven't started yet. We tell your delegate, and you can still vote yourself.
delegated-all = All votes, including joint decisions
delegated-own = All votes except joint decisions
delegated-some = Only { $procedures }
delegated-joint = joint decisions
delegation-received = { $name } has delegated their vote to you until { $day }. { $scope }
delegate-votes-for = You are the delegate of { $names }. Your vote counts for them too, unless they vote themselves.
delegate-voted-for = You also voted on behalf of { $names }.
stakes-in = Stakes in { $denom }
payments-in = Payments received in { $denom }

## A proposal

status-open = open
status-undecided = undecided
status-resolving = resolving objections
status-delayed = passed, on hold
status-referred = under review
status-passed = passed
status-cut-short = cut short
status-executed = done
status-execution_failed = couldn't complete
status-expired = expired
status-rejected = rejected
status-no_quorum = too few voted
status-blocked = blocked
status-vetoed = vetoed
status-unreviewed = lapsed
status-lapsed = not ratified
status-withdrawn = withdrawn
status-superseded = no longer needed
status-rescinded = cancelled
step-proposal_opened = Opened
step-mirror_opened = Group asked to vote
step-resolving_began = Started resolving objections
step-proposal_amended = New version
step-consensus_reached = Passed
step-proposal_rejected = Did not pass
step-proposal_referred = Sent to the oversight group
step-cut-short = Not carried out, because it was cut short
step-unreviewed = Lapsed without a review
step-house_spoke = Oversight group responded
step-proposal_withdrawn = Withdrawn
step-proposal_rescinded = Cancelled
step-mirror_superseded = No longer needed
step-rolled_up = Result sent to the joint group
step-rolled_up-late = Result arrived too late to count
history-voted = { $group } voted: { $vote }
history-no-vote = { $group } cast no vote
history-late = { $voted }. It arrived too late to count
history-uncounted = { $voted }. It was no longer needed
history-not-asked = { $group } wasn't asked in time, and lost its vote
history-signed-by-group = signed by its own account
history-signed-by-other = signed by another account
step-proposal_executed = Done
step-execution_failed = Couldn't complete
until = until { $at }
waits-for-blocks = The deadline has passed. The rules add extra time so that an outage can't shorten it, and that time hasn't ended yet.
is-in-fallback = The objections weren't resolved, so everyone votes again and the count decides.
execution-failed = This decision couldn't be completed, and no money was moved. It can be retried until it expires, unless the group cancels it. The reason:
plain-why-treasury-insufficient-funds = { $funds ->
        [books] This needs { $asked }, but the books have { $there } available. Record the opening balance or other income only if it is missing from the books. Money in a funding round is already recorded, and needs a proposal that pays from that round.
       *[coins] This needs { $asked }, but only { $there } is available.
    }
plain-why-books-not-coins = This group's money is in a bank, so it can only be paid out. Use “Request a payment” on the Money page.
plain-why-treasury-no-pledges = Nobody has pledged money for the next funding round.
plain-why-proposal-empty-electorate = The group has no voting members yet.
plain-why-proposal-empty-office = Nobody could vote on this, because { $office } is vacant.
plain-why-treasury-amount-too-large = { $amount } is too large to record. The limit is { $max }.
plain-why-treasury-money-reserved = Nothing is paid, because only { $balance } would be left, and { $reserved } is set aside for stakes, funding rounds, claims and deposits.
test-met = ✓ met: { $detail }
test-unmet = ✗ not met: { $detail }
is-certain = the remaining votes can't change the outcome: { $outcome }
former-holder = former member { $seat }, until { $date }
you-voted = { $kind ->
        [abstain] You abstained.
        [stand_aside] You stood aside.
        [block] You voted to block.
        [consent] You consented.
        [object] You objected.
        [delegated] Your vote: { $vote }.
       *[other] You voted { $vote }.
    }
if-it-passes = If it passes
what-was-proposed = What was proposed
what-it-needs = What it needs to pass
is-a-statement = This only records a decision. Nothing is paid or changed.
text-is-carried = This site doesn't have the description, only its SHA-256 checksum ({ $hash }). Ask the proposer for a copy.
original-unknown = This site can't find the original proposal (checksum { $hash }). Don't vote until the joint group has shown it to you.
the-common-fund = The group
the-pool = Funding round { $cycle }
would-leave = { $source } has { $has } today; { $left } would be left.
would-fail-today = If this passed today, it couldn't be carried out: { $reason }
would-need-approval = Before you sign: { $reason }
would-affect-money = This affects a member's money: { $reason }
would-overdraw = { $source } has only { $has } today, and this needs { $needed }. It can't be paid unless more money comes in.
would-need-opening = This needs { $needed }, but the books are still empty. It can't be paid until an opening balance or other income has been entered and confirmed.
would-crowd-out = { $source } has { $has } today, but { $promised } is approved and not yet paid, and this needs { $needed }. Not everything can be paid unless more money comes in.
whole-charter = Full rules
no-change = The wording of the rules doesn't change.
line-removed = − Before: { $line }
line-added = + After: { $line }
versions = Versions
version-changed = Changes in version { $version }
version-unknown = This site doesn't have the earlier text, so only the titles are compared.
objection-raised = open
objection-withdrawn = withdrawn
objection-integrated = resolved
objection-not-upheld = not upheld
objection-lapsed = about an earlier version
after-the-vote = After the vote
the-count = Vote count
how-to-verify = Anyone can check this result. Download the receipt, which has the proposal, its rule and every vote, and run “folkmoot verify FILE”. The check works offline.
record-all-members = List all members
verify-record = Verify this record: receipt, history and hashes
proposer-outside = Someone outside the group
download-record = Download the receipt

## Joint proposals

translation = How the result becomes the group's vote
ask-waiting = This group hasn't been asked yet.
ask-elsewhere = This group was asked, but its vote isn't shown on this site.
ask-failed = We couldn't ask this group, and will try again.
ask-never = This group wasn't asked in time, so it can't vote on this.

## Houses

what-a-house-is = An oversight group reviews another group's decisions. It can raise concerns and stop a decision, but it can't force one.
window-extended = The review was extended because of concerns.
unanswered = none yet
veto-title = Stop decision { $proposal }

## Treasury

how-to-give = Money sent to { $address } becomes the group's own.
table-budgets = Budgets
col-budget = Budget
col-spent = Spent
budget-of-role = Allowance for { $role }, every { $time }
budget-of-cycle = Funding round { $cycle }
cycle-ends = Funding round { $cycle } ends, and what's left is shared out
exit-share = Part of that for former member { $seat }
history-missing = The history up to block { $height } couldn't be read. Transactions may be missing, so balances aren't shown.
history-unexplained = The balance changed without a transaction that we could find. The difference is listed as “unexplained”, dated when we noticed it. Earlier balances may be off by that amount.
cause-unexplained = unexplained
balance-chart = Balance since { $since }. The highest was { $highest }. The figures are in the table of transactions.
cause-transfer = transfer
cause-contribution_received = gift
cause-stake_received = stake
cause-stake_returned = stake withdrawn
cause-deposit_taken = deposit
cause-claim_paid = money owed, paid
cause-allowance_spent = allowance spent

## Dues

page-dues = Dues
dues-how = Enter the amount that each member owes, and the dates. Payments to the group from a member's own wallets on those dates count. Stakes and deposits don't.
dues-sum = { $paid } of { $all } have paid { $amount }; { $short } is outstanding.
dues-ask = Enter an amount above 0 and a first day. The last day can't be before the first.
table-dues = Who has paid and who still owes
table-dues-others = Other payments received on those dates
col-dues-paid = Paid
col-dues-short = Outstanding
col-dues-last = Last payment

## Discussion

comments-are-private = Comments aren't public. Only the group's members and the site's host can read them. You can permanently delete your own comments.
how-rounds-go = Each member speaks once, for themselves. There are no replies.
has-spoken = Has spoken
deleted = Deleted by its author.
is-a-draft = This is a draft. Voting starts when its author submits it.
is-a-joint-draft = This is a draft. A representative can submit it, or its author can ask their own group to.
download-words = Download all

## Files and polls

page-file = File
col-file = File
bytes = { $count ->
        [one] 1 byte
       *[other] { $count } bytes
    }
attach-a-file = Attach a file
about-files = Up to { $count } files of { $megabytes } MB each. Only members can download them. Files aren't scanned for viruses. An attachment isn't part of the vote: to vote on a file, adopt it as a document.
page-polls = Polls
polls-bind-nobody = Polls aren't binding. To act on a result, turn it into a proposal and vote on that.
table-polls = Newest first
none-polls = No polls yet.
new-poll = New poll
new-election = Poll about a role
election-of = Poll: { $role }
delete-poll = Delete poll
col-answered = Answered
col-choice = Choice
col-answers = Answers
table-interim = Results so far
table-result = Result
you-answered = You answered { $choice }.
poll-unanswered = Nobody answered.
poll-won = { $choice } got the most answers.
poll-tied = It's a tie between { $choices }.
poll-quoted = The members were asked, without being bound: { $title }. Their answers by { $at }, one for each member:
propose-the-winner = Propose appointing the winner
propose-the-result = Turn this result into a proposal
office-is-full = This role has no vacancy. You can appoint someone when a term ends, or when a holder resigns or is removed.

## Founding

page-found = Create a group
page-found-group = A group of people
page-found-joint = A joint venture of groups
page-found-partnership = A team with an oversight group
page-plan = Summary
page-invitations = Invitations
about-found-group = A co-op, club or team with its own rules and its own money.
about-found-joint = Groups work together and stay independent. Each decides by its own rules, and never has to pay in more than it has approved.
about-found-partnership = A team does the work and makes the decisions. Its oversight group can stop a decision, but can't force one.
who-pays = The site's host pays the fees, if there are any, for creating the group and for voting, and has no say in the group.
chain-is-public = Its name, rules, amounts and votes by member number are always public. The rest depends on who can see the group.
no-heir = You haven't said who gets any money that is left if the group closes, so nobody would. The members can decide that later.
is-founded = { $group } has been created.
is-seated = You're a member of this group, as { $name }.
founded-with-it = New group. It will be created with the others when you confirm.
partner-gone = A group that you chose is no longer available. Add it again.
plan-founds = { $name } will be created at { $address }. Only the group itself can change it.
plan-seat = Member { $number }: { $seat }
plan-gives = { $founder } gives it { $coins }.
plan-waits-for-groups = It opens no proposal until more than half of its voting members have joined, however long that takes. Until then, each contribution stays its giver's.
plan-heir = If the group closes, its heir gets any money that is left. The heir is { $heir }.
plan-heir-is-founder = If the group closes, its heir gets any money that is left. The heir is { $heir }, the account that creates the group, until the rules name another.
plan-no-heir = The group has no heir. If it closes before its rules name one, nobody gets the money that is left.
plan-cannot-wait = Its contract is too old to wait for the groups. The first group to join can decide alone, and spend its money, until the others join.
plan-pays = { $founder } pays the fees for creating it.
found-one-for-it = Create a new group
table-partners = Groups taking part
none-partners = Add at least two groups.
col-lead-time = Time to decide
take-out = Remove
the-joint-venture = The joint venture
times-fit = There is enough time. The slowest group needs { $lead }, plus { $buffer } to spare, which makes { $needed }.
times-too-short = Too short: the slowest group needs { $lead }, plus { $buffer } to spare. Allow at least { $needed } for voting.
table-invited = Invited groups
has-accepted = accepted
invitation-for = Invitation for { $group }
send-this-link = Send this link to one of its members. Their group then votes on whether to accept.
join-title = Join { $group }
for-people = Invite people
invite-people = Send this link to your members and to anyone who wants to join. They create a passkey or connect a wallet. Each newcomer then sends you a link, which you use to propose adding them.
ask-for-a-seat = You aren't a member yet. Send this link to a member, so that they can propose adding you.
is-done = { $step }: done ✓
is-to-do = { $step }: to do
col-stakeholders = Stakeholders
col-team = Team
choose-stakeholders = First, choose the stakeholders' group.
choose-team = Now choose the team that does the work.
after-the-plan = Nothing is created until you confirm. A checklist then guides you through the rest: both groups vote to become partners, the team lets the stakeholders review its decisions, and you adopt a purpose, requirements and the team's working agreements.
another-team = Choose another team
begin-anew = Start again
partnership-meet = 1. Meet
about-partnership-meet = The stakeholders and the team each form a group.
partnership-decide = 2. Decide how to decide
about-partnership-decide = Both groups agree to become partners. The team then lets the stakeholders review its budgets, its working agreements and its rules.
partnership-purpose = 3. Purpose
about-partnership-purpose = The stakeholders set the purpose.
partnership-requirements = 4. Set requirements
about-partnership-requirements = The stakeholders give the team the purpose and their requirements.
partnership-cell_state = 5. Approve the working agreements
about-partnership-cell_state = The team lists the agreement that meets each requirement. The list takes effect only if the stakeholders approve it.
title-purpose = Our purpose
title-requirements = Our requirements
title-cell_state = Our working agreements

## Told in time

page-notifications = Notifications
col-feed = News feed
col-calendar = Calendar
col-link = Link
table-meetings = Meetings
none-meetings = No meetings scheduled.
announce-meeting = Schedule a meeting
told-of-groups = Your emails or your calendar don't cover these groups yet.
calendar-is-private = Your calendar shows deadlines, bookings and meetings. Your feed shows your to-do list and your groups' news. Anyone with a link can read it. Creating new links turns off the old ones.
calendar-copy-now = Copy your new links now. They won't be shown again.
calendar-has-links = Your links work, but can't be shown again. If you have lost them, create new ones.
date-deadline = deadline for { $title }
date-term = term ends for { $seat } as { $role }
news-opened = { $group }: { $title } is open until { $at }
news-closing = { $group }: you have not voted on { $title }, which closes on { $at }
news-decided = { $group }: result of { $title }: { $outcome }
news-vetoed = { $group }: { $title } was vetoed
news-office = { $group }: your term as { $role } ends on { $at }
digest-line-open = { $group }. { $what }: { $about }
digest-line = { $group }. { $what }: { $about }, until { $at }
by-mail = Email
no-mail = This site doesn't send email.
mail-goes-to = We send emails to { $address }.
mail-unconfirmed = We sent a confirmation link to { $address }. Open it to start getting emails.
mail-please-confirm = Someone asked us to send updates about their groups or their site to this address. If that was you, please confirm. If not, ignore this email.
mail-confirmed = Confirmed. You'll now get updates by email.
mail-stopped = You're unsubscribed, and we've deleted your email address.
