# Plain English for the errors of the contracts and of their shared validation.
#
# `error-why-…` and `phrase-why-…` reword the message `why-…`, and keep all of its values. Only English needs this
# file, because its `why-…` messages must match the deployed contracts. Other languages can reword theirs directly.

## Actions

error-why-action-too-many = a proposal can have at most { $limit } actions, but this one has { $found }
error-why-action-wrong-coin-count = an amount must have 1 to { $limit } currencies, but this one has { $found }
error-why-action-too-many-bytes = a proposal's actions can take up at most { $limit } bytes, but these take up { $bytes }
error-why-action-rescind-must-be-alone = cancelling a decision needs a proposal of its own, because it follows the same procedure as that decision
error-why-action-veto-must-be-alone = a veto needs a proposal of its own, because opening it puts the decision on hold
error-why-action-call-target-forbidden = a proposal can't call { $contract }, { $why }
error-why-action-code-unusable = code { $code_id } { $why }
error-why-action-call-message-invalid = a call's message must be JSON, and any numbers in it must be whole numbers
error-why-action-outdated = this is based on { $what } { $written }, but the current one is { $current }: propose it again
error-why-action-charter-outdated = this is based on version { $written } of the rules, but the current version is { $current }: propose it again
error-why-action-not-rescindable = proposal { $proposal } is { $status }: only a proposal that has passed and is waiting to be executed can be cancelled

## Rules

error-why-charter-no-procedure = the rules need at least one procedure
error-why-charter-duplicate-procedure = procedure '{ $name }' appears twice in the rules
error-why-charter-procedure-name-length = a procedure's name must be 1 to { $limit } bytes long, but this one is { $bytes }
error-why-charter-spends-above-invalid = the payment threshold of procedure '{ $name }' must list at least one currency, and each currency only once
error-why-charter-decide-stage-must-be-first = procedure '{ $name }' must start with its only 'decide' stage, followed by any reviews and delays
error-why-charter-escalation-mismatch = { $name }: the fallback 'escalate' and a review in mode 'escalate' directly after the vote must be used together, and joint decisions can use neither
error-why-charter-early-finish-with-revoting = { $name }: a vote can't finish early if members can change their ballots, so set early_finish or revoting, not both
error-why-charter-weight-cap-out-of-range = the limit on a member's votes must be from 1 to { $limit }, not { $cap }
error-why-charter-no-contribution-denom = votes depend on contributions, so the rules must say which currency counts
error-why-charter-contribution-denom-length = the name of the contribution currency must be 1 to { $limit } bytes long, but this one is { $bytes }
error-why-charter-lead-time-above-promise = this group would take { $own } to vote, but it has promised a joint group to vote within { $promised }
error-why-charter-house-twice = procedure '{ $name }' lists the oversight group { $house } more than once
error-why-charter-review-window-too-short = procedure '{ $name }' allows { $window } for a review, but the oversight group needs { $least }
error-why-charter-response-time-above-promise = { $what } takes { $own }, but this oversight group has promised to respond within { $promised }
error-why-charter-veto-cannot-be-reviewed = procedure '{ $name }' decides vetoes, so it can't include a review by another oversight group
error-why-charter-too-many-review-blocks = a review in procedure '{ $name }' can wait for at most { $limit } blocks, not { $blocks }
error-why-charter-coin-invalid = { $name }: a currency's name must be 1 to { $limit } bytes long, and an amount can be at most { $max }
error-why-charter-unknown-version = there is no version { $version } of the rules
error-why-charter-sunset-in-past = the group's end date, { $sunset_at }, must be in the future (it is now { $now_at })
error-why-charter-sunset-needs-heir = a group with an end date must name a beneficiary (heir) for its remaining money
error-why-charter-own-heir = a group can't be its own beneficiary (heir)
error-why-charter-heir-malformed = the beneficiary (heir) '{ $heir }' is not a valid address: { $reason }
error-why-charter-admission-note-too-long = the admission note can be at most { $limit } bytes long, but this one is { $bytes }
error-why-charter-role-text-length = a role needs a name, and its { $what } can be at most { $limit } bytes long (found { $bytes })
error-why-charter-role-places-out-of-range = role '{ $role }' must have 1 to { $limit } places, not { $places }
error-why-charter-role-invalid = role '{ $role }' { $why }
error-why-special-rule-seat-protected = only the members can decide this, because member { $seat } { $why }
error-why-special-rule-payment-limit-exceeded = the board or officer can pay at most { $limit } now, so the members must decide on { $amount }
error-why-special-rule-people-limit-exceeded = this would exceed the yearly number of people for the board or officer ({ $left } left, { $found } needed), so the members must decide
error-why-charter-unknown-role = procedure '{ $procedure }' uses the role '{ $role }', which is not in the rules
error-why-charter-office-may-not-decide = procedure '{ $name }' can't let office holders decide { $what }: if the office became vacant, nobody could fill it
error-why-charter-acclaimed-role-may-not-spend = procedure '{ $name }' covers { $what }, so its role can't be filled without a vote (by acclamation)
error-why-charter-zero-core-limit = the limit on voting members must be above 0
error-why-joint-period-no-relay-buffer = the time for passing votes between groups (relay buffer) must be above 0 s
error-why-joint-period-too-short = the voting period of { $period } is too short: member groups need { $max_lead_time } to vote, plus a relay buffer of { $buffer }
error-why-ratio-zero = the ratio { $numerator }/{ $denominator } must be above 0
error-why-zero-denominator = the ratio { $numerator }/0 is invalid, because it divides by 0
error-why-rule-threshold-above-all = a strict threshold must be below 1, not { $threshold }, because support can't exceed 100%
error-why-rule-needs-resolving-round = a rule that lets a proposal pass despite objections (up to { $blocks }) needs a round for resolving them first
error-why-rule-resolving-needs-consent = only a consent rule can have a round for resolving objections
error-why-rule-fallback-by-consent = a fallback vote must use a threshold, not consent

## Documents, subgroups and closing a group

error-why-group-name-length = the { $what } must be 1 to { $limit } bytes long, but this one is { $bytes }
error-why-document-text-length = the { $what } must be 1 to { $limit } bytes long, but this one is { $bytes }
error-why-document-hash-length = a document's sha-256 must be 32 bytes long, but this one is { $bytes }
error-why-document-too-many-answers = a cell-state document can respond to at most { $limit } requirements, not { $found }
error-why-document-not-a-cell-state = document '{ $kind }' can't respond to requirements: only a cell-state document can
error-why-document-other-owner = document '{ $kind }' belongs to { $owner }, but this proposal is between { $parties }: give the document another name
error-why-party-wrong-count = an agreement must have 2 to { $limit } parties, but this one has { $found }
error-why-party-listed-twice = member { $seat } is listed twice as a party
error-why-party-not-eligible = member { $seat } can't be a party: only member groups that have joined and can vote are eligible
error-why-party-only-documents = a proposal between some member groups can only adopt their own documents: the whole group must decide anything else
error-why-party-only-parties-rescind = proposal { $proposal } was decided by { $parties }, so only they can cancel it
error-why-subgroup-no-core-seat = subgroup '{ $name }' needs at least one voting member
error-why-wind-up-group-active = the group is still active: it has voting members ({ $seats }), and { $ending }
error-why-wind-up-group-still-starting = the group can't be closed until { $until_at }, because it hasn't been able to make decisions yet (voting members: { $seats })
error-why-wind-up-too-many-denoms = closing a group can pay out at most { $limit } currencies at a time, not { $found }
error-why-wind-up-nothing-left = no money is left for the beneficiary

## Proposals and ballots

error-why-proposal-empty-electorate = nobody could vote on this: the group had no voting members at the start of block { $height }
error-why-proposal-empty-office = nobody could vote on this: { $office } was vacant at the start of block { $height }
error-why-proposal-deposit-held = proposal { $proposal } is { $status }: its deposit can be returned only after it has ended
error-why-proposal-not-open = proposal { $proposal } is not open for voting: it is { $status }
error-why-proposal-not-executable = proposal { $proposal } is { $status }, so it can't be executed
error-why-proposal-delayed = proposal { $proposal } is in its waiting period until { $until_at } (it is now { $now_at })
error-why-proposal-undecided = proposal { $proposal } is undecided until { $until_at } (it is now { $now_at })
error-why-proposal-not-resolving = proposal { $proposal } is { $status }: it can be amended only while objections to it are being resolved
error-why-proposal-too-many-versions = proposal { $proposal } has reached the limit of { $limit } versions
error-why-proposal-version-changes-parties = a new version can't change the parties to proposal { $proposal }: open another proposal
error-why-proposal-version-changes-procedure = a new version can't change the procedure from '{ $old }' to '{ $new }': open another proposal
error-why-proposal-version-adds-cycle = a new version can't add a funding cycle in { $denom } to proposal { $proposal }: open another proposal
error-why-proposal-is-a-mirror = proposal { $proposal } is this group's vote on another group's proposal, so you can only submit its result
error-why-proposal-not-a-mirror = proposal { $proposal } is not a vote on another group's proposal, so it has no result to submit
error-why-upstream-mirror-undecided = the group hasn't decided its vote yet, so there is no result to submit
error-why-proposal-text-too-long = the { $what } can be at most { $limit } bytes long, but this one is { $bytes }
error-why-proposal-hash-length = a sha-256 must be 32 bytes long, but this one is { $bytes }
error-why-proposal-too-late-to-ask-groups = the deadline for asking member groups to vote was { $until_at } (it is now { $now_at })
error-why-proposal-nobody-to-ask = there are no more member groups to ask about proposal { $proposal }
error-why-proposal-too-many-in-call = one request can list at most { $limit } { $what }, but this one lists { $found }
error-why-proposal-not-absent = member { $seat } can't be counted as absent: { $why }
error-why-ballot-not-in-electorate = member { $seat } is not eligible to vote on proposal { $proposal }
error-why-ballot-already-voted = member { $seat } has already voted on proposal { $proposal }, and its rules don't allow changing a vote
error-why-ballot-reason-too-long = a reason can be at most { $limit } bytes long, but this one is { $bytes }
error-why-ballot-no-objection = member { $seat } has no open objection to proposal { $proposal }
error-why-ballot-choice-not-allowed-while-resolving = while objections are being resolved, member { $seat } can change their objection only to yes or abstain, not to { $choice }
error-why-ballot-batch-size = a batch must have 1 to { $limit } ballots, but this one has { $found }
error-why-ballot-expired = the ballot expired at { $expires_at } (it is now { $now_at })
error-why-ballot-wrong-revision = the next ballot of member { $seat } must have revision { $next }, but this one has { $revision }: vote again
error-why-ballot-unsigned = the { $what } is not signed
error-why-ballot-wrong-signature-count = member { $seat } needs { $needed } signatures, but the { $what } has { $found }
error-why-decision-about-seat-that-none = the decision is about somebody who is no longer a member

## Delegation

error-why-delegation-not-allowed = the group's rules don't allow members to delegate their vote
error-why-delegation-delegate-not-eligible = member { $of } can't delegate to member { $seat }: { $why }
error-why-delegation-unknown-procedure = the rules have no procedure '{ $name }' (for joint decisions, use 'upstream')
error-why-delegation-end-out-of-range = a delegation must end after { $now_at } and no later than { $latest_at }, not at { $until_at }
error-why-delegation-no-vote = member { $seat } has no vote to delegate
error-why-delegation-delegate-full = member { $seat } can't vote for anybody else: the limit per delegate is { $limit }
error-why-delegation-no-delegate = member { $seat } has no delegate

## Creating a group

error-why-group-not-founded = the setup of group '{ $name }' is not finished yet
error-why-group-already-founded = group '{ $name }' is already set up, so adding members takes a proposal
error-why-group-unsealed = an outside admin, { $admin }, can change this group: the contract's admin must be the group itself or nobody
error-why-group-ended = group '{ $name }' ended at { $sunset_at } (it is now { $now_at })
error-why-group-too-many-founding-seats = at most { $limit } founding members can be added at a time, not { $found }

## Oversight

error-why-review-response-time-out-of-range = a response time must be from 1 s to { $limit }, not { $response_time }
error-why-review-house-still-active = the oversight group still has voting members ({ $seats }), so only its own decision can end the oversight
error-why-review-required-review-missing = { $house } must review changes to the rules and the code, but hasn't reviewed proposal { $proposal } as the current rules require: propose it again
error-why-review-house-not-reached = { $house } did not respond about proposal { $proposal }: send it for review from an account instead of a contract
error-why-review-not-referred = proposal { $proposal } is { $status }, and is not waiting for an oversight group
error-why-review-in-progress = an oversight group is reviewing proposal { $proposal } until { $until_at } (it is now { $now_at })
error-why-review-window-over = the review period for proposal { $proposal } of { $group } has ended, so it can no longer be stopped
error-why-review-no-notice = proposal { $proposal } of { $group } has not been sent to this group for review
error-why-review-needs-ratification = proposal { $proposal } of { $group } needs this group's approval, so vote on it instead of vetoing it
error-why-review-concern-length = a concern or an answer must be 1 to { $limit } bytes long, but this one is { $bytes }
error-why-review-concern-already-raised = member { $seat } has already raised a concern about proposal { $proposal }
error-why-review-too-many-concerns = a proposal can have at most { $limit } concerns
error-why-review-no-concern = member { $seat } has no open concern about proposal { $proposal }
error-why-link-own-house = a group can't be its own oversight group
error-why-review-recently-vetoed = the same proposal was vetoed, and can't be sent for review again until { $until_at }
error-why-review-window-too-short = the review period is shorter than { $response_time }

## Members and permissions

error-why-permission-not-a-member = { $sender } is not a member of this group
error-why-permission-not-core = only voting members can do this, and the standing of member { $seat } is { $standing }
error-why-permission-group-has-not-joined = member group { $seat } has not joined yet
error-why-permission-needs-signatures = member { $seat } needs { $needed } signatures, but a transaction has only 1: collect the signatures on a ballot or signed action instead
error-why-permission-not-for-group-seat = member { $seat } is a group, so it can vote or leave only by a decision of its own members
error-why-permission-not-representative = member { $seat } is not a representative
error-why-permission-only-the-group-itself = { $sender } can't do this directly: it takes a proposal that the group has passed
error-why-permission-not-proposer = only the proposer, member { $proposer }, can do this, not member { $seat }
error-why-permission-may-not-propose = member { $seat } can't make proposals under procedure '{ $procedure }': only { $only } can
error-why-permission-not-in-role = member { $seat } does not hold role '{ $role }'
error-why-permission-coins-unexpected = this request doesn't accept money, but { $coins } was sent: contribute or stake it instead
error-why-permission-coins-missing = { $message } needs an amount of money, but none was sent
error-why-seat-unknown = there is no member { $seat }
error-why-seat-gone = member { $seat } has left or was removed
error-why-seat-holder-already-member = { $holder } already belongs to member { $seat }
error-why-seat-group-account-cannot-hold = { $account } is a group account, so it can't be a member
error-why-seat-not-a-group = member { $seat } is not a group
error-why-seat-weight-out-of-range = a member must have 1 to { $limit } votes, not { $weight }
error-why-seat-total-weight-overflow = the members' votes add up to more than { $max }
error-why-seat-too-many = a group can have at most { $limit } { $what }
error-why-seat-too-many-to-weigh = this change would recalculate the votes of { $seats } members, but the limit for one decision is { $limit }
error-why-seat-change-not-allowed = member { $seat }: { $why }
error-why-number-error = '{ $text }' is not a { $what } number: write a whole number up to { $most }

## Links between groups

error-why-link-code-not-trusted = { $address } runs code { $checksum }, which the group's rules don't list as trusted
error-why-link-unsealed = an outside admin, { $admin }, can change { $address }: its admin must be the contract itself or nobody
error-why-link-own-member = a group can't be a member of itself
error-why-link-proposal-needs-decision = this group voted to open proposal { $proposal } in { $group }, so withdrawing it takes another vote
error-why-link-only-offered = the link with { $group } is not active yet, because the other group hasn't agreed to it
error-why-link-nothing-to-end = { $group } has already been notified of every ended link, and ending another takes a proposal while this group is active
error-why-link-roll-up-pending = the result of proposal { $mirror } must be submitted to that group first
error-why-link-periods-differ = the groups must agree on the { $what }: { $group } chose { $theirs }, but this group chose { $ours }
error-why-link-lead-time-too-short = a lead time of { $lead_time } is too short: this group needs { $needed } to vote
error-why-link-lead-time-out-of-range = a lead time must be from 1 s to { $limit }, not { $lead_time }
error-why-link-too-deep = a joint proposal can pass through at most { $limit } levels of member groups, but this is level { $depth }
error-why-link-mirror-would-end-late = this group's vote would end at { $mirror_at }, too late for the joint proposal, which ends at { $joint_at }
error-why-link-answer-invalid = { $group } did not respond like a Folkmoot group

## Wallets and signed actions

error-why-seat-wallet-of-other-seat = { $wallet } is not a wallet of member { $seat }
error-why-seat-wallet-not-offered = member { $seat } has not invited { $wallet }: add it with one of the member's current wallets first
error-why-seat-too-few-wallets-left = member { $seat } would have too few wallets ({ $left }, with a minimum of { $needed }): add another first
error-why-wallet-not-an-account = wallet '{ $wallet }' has { $bytes } bytes, but an account has 20: a contract can't be a wallet
error-why-wallet-wrong-count = a member must have 1 to { $limit } wallets, not { $found }
error-why-wallet-listed-twice = wallet '{ $wallet }' is listed twice for one member
error-why-wallet-wrong-signature-count = the number of signatures must be from 1 to the number of wallets ({ $wallets }), not { $needed }
error-why-ballot-wallet-of-other-seat = wallet { $wallet } does not belong to the member that this { $what } is for
error-why-ethereum-address-wrong-checksum = its capital letters don't match its checksum (EIP-55), so check it for typing mistakes: with these digits it would be { $checked }
error-why-order-batch-size = a batch must have 1 to { $limit } signed actions, but this one has { $found }
error-why-order-message-not-allowed = this message can't be a signed action: use cast_ballots for votes and stake_for for stakes, and send messages that need no permission directly
error-why-order-expired = the signed action expired at { $expires_at } (it is now { $now_at })
error-why-order-expiry-too-late = a signed action must expire by { $latest_at }, not at { $expires_at }
error-why-order-signed-by-other-seat = the action is for member { $seat }, but was signed by member { $signers }
error-why-order-already-executed = signed action { $number } of member { $seat } has already been submitted
error-why-order-content-hash-missing = the signed action must include the content hash of proposal { $proposal }
error-why-order-other-version = the action was signed for another version of proposal { $proposal }, which is now at version { $version }
error-why-order-content-hash-unexpected = the signed action includes a content hash, but is not about an open proposal of this group
error-why-order-cancelled = signed action { $number } of member { $seat } was cancelled: sign a new one

## Recovery

error-why-recovery-wrong-guardian-count = a recovery plan must have 2 to { $limit } guardians or none, but this one has { $found }
error-why-recovery-guardian-not-eligible = member { $seat } can't be a guardian: choose other members, and list each only once
error-why-recovery-no-plan-change = member { $seat } has no pending change to their recovery plan
error-why-recovery-not-guardian = member { $by } is not a guardian of member { $seat }
error-why-recovery-wrong-code = { $key } is not the recovery code of member { $seat }
error-why-recovery-not-announced = no recovery has been started for member { $seat }
error-why-recovery-not-new-wallet = { $key } is not the new wallet of member { $seat }
error-why-recovery-too-early = the recovery's waiting period lasts until { $from_at } (it is now { $now_at })
error-why-recovery-contested = the recovery of member { $seat } is contested, so the group must vote to settle it
error-why-recovery-already-upheld = the group has already voted to uphold the recovery of member { $seat }
error-why-recovery-not-contested = the recovery of member { $seat } was not contested before this proposal opened
error-why-recovery-not-endorsed = { $wallet } must first be approved by the guardians or the recovery code of member { $seat }
error-why-recovery-code-suspended = the recovery code of member { $seat } can't start a recovery, because one that it started was cancelled: ask the guardians or the group to start it
error-why-recovery-already-only-wallet = that is already the only passkey or wallet of member { $seat }, so there is nothing to recover
error-why-recovery-newer-than-proposal = this was proposed before the latest recovery of member { $seat }: propose it again if it is still needed
error-why-recovery-holder-changed = membership { $seat } was transferred to somebody else after this proposal opened
error-why-recovery-seat-frozen = the money and wallets of member { $seat } are frozen while the membership is being recovered
error-why-recovery-wallet-being-removed = wallet { $key } is being removed, so it can't start a change
error-why-recovery-stake-will-be-paid-out = member { $seat } owns { $coins }, which will be paid to { $address }: if the member has only lost a key, recover the membership instead
error-why-recovery-stake-will-be-locked = member { $seat } owns { $coins } and has no payout address, so that money will be locked: if the member has only lost a key, recover the membership instead

## Roles

error-why-role-unknown = the group's rules have no role '{ $role }'
error-why-role-too-many-apprentices = role '{ $role }' can have at most { $limit } apprentices
error-why-role-not-held = member { $seat } doesn't hold { $office } and isn't nominated for it
error-why-role-group-cannot-hold = member { $seat } is a group, and only a person can hold an office
error-why-role-already-nominated = member { $seat } has already been nominated for role '{ $role }', and can't be nominated again until { $from_at } (it is now { $now_at })
error-why-role-too-many-nominations = role '{ $role }' can have at most { $limit } nominations at a time
error-why-role-not-nominated = member { $seat } is not nominated for role '{ $role }'
error-why-role-objections-closed = the deadline for objections was { $until_at } (it is now { $now_at })
error-why-role-objections-still-open = members can still object until { $until_at } (it is now { $now_at })
error-why-role-nomination-objected = member { $by } objected to the nomination of member { $seat } for role '{ $role }'
error-why-role-reason-length = a reason must be 1 to { $limit } bytes long, but this one is { $bytes }
error-why-role-nobody-in-turn = no voting member is available to take a turn in role '{ $role }'
error-why-role-core-limit-exceeded = the rules limit the number of voting members to { $limit }, but this would make { $count }

## Money

error-why-treasury-insufficient-funds = this needs { $asked }, but { $fund } has only { $there }
error-why-books-money-promised = approved payments need this money, so at most { $there } can be taken out
error-why-treasury-amount-too-large = { $amount } is too large to record: the limit is { $max }
error-why-treasury-too-many-denoms = a member can stake at most { $limit } currencies
error-why-treasury-cycle-end-out-of-range = a funding cycle must end after { $now_at } and no later than { $latest_at }, not at { $ends_at }
error-why-treasury-nothing-to-settle = member { $seat } has no share in a finished funding cycle of { $denom }
error-why-treasury-no-claim = the group owes no { $denom } to { $claimant }
error-why-treasury-no-pay-out-address = member { $seat } must set a payout address first: any money owed to them is kept until then
error-why-treasury-no-pay-out-change = member { $seat } has no pending change of payout address
error-why-treasury-money-reserved = nothing is paid, because only { $balance } would be left, and { $reserved } is set aside for stakes, funding cycles, claims and deposits
error-why-books-entry-repeated-or-too-many = this entry is already waiting to be confirmed, or the limit of { $limit } waiting entries has been reached

## Invitations

error-why-invitation-wrong-count = a batch must have 1 to { $limit } invitations, but this one has { $found }
error-why-invitation-founding-batch-invalid = a group can invite founding members only once, and can't wait for them beyond { $latest_at }
error-why-invitation-not-inviter = only member { $inviter } can issue the invitations of batch { $batch }
error-why-invitation-signature-invalid = the request to join was not signed with this invitation's key
error-why-invitation-already-used = the invitation has already been used by member { $seat }
error-why-invitation-waiting-for-founders = { $claimed } of { $count } founding members have joined: proposals can start once more than half have joined, or at { $until_at }

## Elections and secret ballots

error-why-bylaws-ballots-go-to-box = this proposal is an election or a secret vote, so it needs a different kind of ballot
error-why-bylaws-request-not-for-box = this step doesn't apply to this proposal
error-why-bylaws-vote-would-outlast-group = the group ends too soon: notice and counting take { $found } seconds, but only { $max } are available
error-why-box-marks = you chose { $found } candidates, but the limit is { $limit }
error-why-box-revision = this ballot is out of date (revision { $found }, which must be above { $last }): vote again
error-why-box-proof = this ballot is damaged, or was made for another vote or member (invalid proof at index { $mark })
error-why-box-malformed = the { $what } is damaged: it contains an invalid cryptographic value

## Phrases that appear as the value of a variable

phrase-why-seat = member { $seat }
phrase-why-seats = members { $seats }
phrase-why-word-seat = member
phrase-why-word-seats = members
phrase-why-word-all = the whole group
phrase-why-word-houses = oversight groups
phrase-why-word-order = signed action
phrase-why-word-spends = payments
phrase-why-word-resolving = in its round for resolving objections
phrase-why-word-delayed = in its waiting period
phrase-why-word-referred = under review
phrase-why-word-execution-failed = approved but not completed
phrase-why-word-no-quorum = closed without a quorum
phrase-why-seats-name = member's name
phrase-why-group-seats = member groups
phrase-why-groups-above = joint groups
phrase-why-ending-sunset = its end date is { $sunset_at }
phrase-why-ending-no-sunset = it has no end date
phrase-why-because-duplicate-role = appears twice in the rules
phrase-why-because-rotation-needs-term = is filled by rotation, so it needs a term
phrase-why-because-zero-allowance = must have an allowance above 0, or no allowance
phrase-why-because-allowance-with-acclamation = has an allowance, so it can't be filled without a vote (by acclamation)
phrase-why-absence-still-a-seat = they are still a member
phrase-why-absence-already-counted = their ballot has been counted
phrase-why-absence-not-asked = they were not asked to vote
phrase-why-absence-no-vote = they had no vote
phrase-why-because-message-reserved-for-groups = because this message is reserved for the group contract
phrase-why-fund-cycle-pool = funding cycle { $number }
phrase-why-fund-free-stake = the free stake of member { $seat }
phrase-why-because-group-seat-cannot-change-holder = a group's membership can't be transferred, so remove the member and admit the new one
phrase-why-proposers-standing = members with the standing { $standing } or higher
phrase-why-because-delegate-is-a-group = a member group must decide its own vote
phrase-why-because-same-seat = they are the same member
phrase-why-because-seat-has-no-wallets = a group or contract has no wallets or payout address
phrase-why-because-removal-not-announced = that wallet is not being removed
phrase-why-because-no-pay-out-address = they have a stake or are owed money, so they must set a payout address first
phrase-why-because-code-already-in-use = is already this group's code
phrase-why-because-group-has-no-admin = can't be used, because this group can't be upgraded
