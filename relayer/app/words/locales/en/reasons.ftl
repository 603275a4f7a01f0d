## contracts/api/src/action/error.rs

why-action-too-many = a proposal has at most { $limit } actions, not { $found }
why-action-wrong-coin-count = an amount names 1 to { $limit } coins, not { $found }
why-treasury-zero-amount = the amount of { $denom } must be above 0
why-action-zero-amount = the amount of { $denom } must be above 0
why-action-duplicate-denom = { $denom } appears twice in one amount
why-action-amount-overflow = the amounts of { $denom } add up to more than { $max }
why-action-too-many-bytes = the actions of a proposal have at most { $limit } bytes, not { $bytes }
why-action-mixed-procedures = the actions belong to two procedures, '{ $first }' and '{ $second }': open a proposal for each
why-action-rescind-must-be-alone = a rescission must be the only action of its proposal: its target's procedure decides it
why-action-veto-must-be-alone = a veto must be the only action of its proposal: once opened it holds the decision that it is about
why-action-call-target-forbidden = a call may not address { $contract }, { $why }
why-action-call-message-invalid = the message of a call is no JSON of whole numbers, which contracts take
why-action-code-unusable = code { $code_id } { $why }
why-action-outdated = written on { $what } { $written }, but { $current } is in force: write it again
why-change-wrong-count = a list of changes has 1 to { $limit } entries, not { $found }
why-change-does-not-fit = change { $number } names a procedure or role that doesn't exist, or a setting that doesn't fit it
why-change-conflict = change { $number } is to a rule that another decision has changed: write it again
why-change-superseded = a later proposal has already decided the same matter
why-change-bylaws-outdated = the bylaws have changed since this proposal opened: write it again
why-change-bylaws-twice = a proposal changes the bylaws in one action
why-action-charter-outdated = written on charter version { $written }, but { $current } is in force: write it again
why-word-revision = revision
why-action-not-rescindable = proposal { $proposal } is { $status }: only a passed one can be rescinded

## contracts/proxy/src/error.rs

why-proxy-coins = coins can't be sent to a group on another site
why-proxy-too-long = a statement has at most { $limit } bytes, not { $bytes }
why-proxy-not-carried = this message can't be sent to a group on another site
why-proxy-other-terms = the offer differs from the terms of the link
why-proxy-ended = the link with the group on another site has ended
why-proxy-still-reviews = only an oversight group on another site can end its review, unless it has been silent for 90 days
why-proxy-silent = the oversight group on another site has been silent for 90 days
why-proxy-unknown-proposal = the group on another site knows no proposal { $proposal }
why-proxy-no-books = the partner has reported no books
why-proxy-no-document = the partner has reported no such document

## contracts/api/src/charter/check.rs

why-relay-buffer = relay buffer
why-execution-window = execution window
why-key-notice = key notice
why-weight-notice = weight notice
why-group-accounts = group accounts
why-trusted-code = trusted code
why-documents-of-admission = documents of the admission
why-longest-lead-time-of-admission = the longest lead time of the admission
why-admissions-note = admission's note
why-procedures-name = procedure's name
why-kinds-of-procedure = kinds of a procedure
why-denominations-of-bar = denominations of a bar
why-word-procedures = procedures
why-word-stages = stages
why-word-denomination = denomination

## contracts/api/src/charter/error.rs

why-charter-no-procedure = a charter needs at least one procedure
why-charter-last-must-cover-everything = the last procedure, '{ $name }', must cover everything
why-charter-duplicate-procedure = procedure '{ $name }' appears twice in the charter
why-charter-procedure-unreachable = procedure '{ $name }' comes after one that covers everything and would never be used
why-charter-procedure-name-length = a procedure's name has 1 to { $limit } bytes, not { $bytes }
why-charter-covers-nothing = procedure '{ $name }' covers no action
why-charter-spends-above-invalid = procedure '{ $name }': the amounts above which it covers spends must name at least one denomination, and each only once
why-charter-decide-stage-must-be-first = procedure '{ $name }': a path begins with its one decide stage; reviews by houses and delays follow it
why-charter-escalation-mismatch = { $name }: the fallback 'escalate' and a review of the mode 'escalate' right behind the round go together, and upstream has neither
why-charter-zero-period = { $name }: the period must be above 0 seconds
why-charter-period-too-long = { $name }: { $value } is longer than { $limit }
why-charter-early-finish-with-revoting = { $name }: where ballots may change, nothing is decided early; set early_finish or revoting, not both
why-charter-too-many = at most { $limit } { $what }, not { $found }
why-charter-checksum-invalid = trusted code '{ $checksum }' is not a checksum of 32 bytes
why-charter-weight-cap-out-of-range = the cap of a seat's weight lies between 1 and { $limit }, not { $cap }
why-charter-no-contribution-denom = where seats weigh by contribution, the charter names the denomination that counts
why-charter-contribution-denom-length = the contribution denomination has 1 to { $limit } bytes, not { $bytes }
why-charter-group-account-malformed = group account '{ $account }' is malformed: { $reason }
why-charter-lead-time-above-promise = lead time { $own } is longer than the { $promised } promised to a group above
why-charter-house-has-not-agreed = procedure '{ $name }': { $house } has not agreed to review this group
why-charter-house-twice = procedure '{ $name }': { $house } reviews a decision only once
why-charter-review-window-too-short = procedure '{ $name }': a window of { $window } is shorter than the house needs: { $least }
why-charter-response-time-above-promise = { $what } takes { $own }, longer than the response time of { $promised } promised as a house
why-charter-veto-cannot-be-reviewed = procedure '{ $name }' decides vetoes: no other house reviews them
why-charter-zero-concerns-to-extend = concerns_to_extend must be above 0
why-charter-too-many-concerns-to-extend = concerns_to_extend is at most { $limit }, not { $found }
why-charter-too-many-review-blocks = procedure '{ $name }': a window waits for at most { $limit } blocks, not { $blocks }
why-charter-coin-invalid = { $name }: a denomination has 1 to { $limit } bytes, and an amount is at most { $max }
why-charter-unknown-version = there is no charter version { $version }
why-charter-sunset-in-past = the sunset { $sunset_at } (unix seconds) must lie in the future, it is { $now_at }
why-charter-sunset-needs-heir = a charter with a sunset names an heir, who gets what is left
why-charter-own-heir = a group can't be its own heir
why-charter-heir-malformed = heir '{ $heir }' is malformed: { $reason }
why-charter-admission-note-too-long = the note of the admission has at most { $limit } bytes, not { $bytes }
why-charter-role-text-length = a role's { $what } has at most { $limit } bytes, not { $bytes }, and its name at least 1
why-charter-role-places-out-of-range = role '{ $role }' has 1 to { $limit } places, not { $places }
why-charter-role-invalid = role '{ $role }' { $why }
why-charter-unknown-role = procedure '{ $procedure }' names the role '{ $role }', which the charter does not have
why-charter-office-may-not-decide = procedure '{ $name }' covers { $what }, which no office may decide: it may have no holder, and then nobody could fill it
why-charter-acclaimed-role-may-not-spend = procedure '{ $name }' covers { $what }, and its role is filled by acclamation: coins never move because nobody spoke
why-charter-zero-deposit = procedure '{ $name }': a deposit must be above 0
why-charter-zero-core-limit = a core limit must be above 0

## contracts/api/src/charter/mod.rs

why-time-to-sunset = the time to the sunset

## contracts/api/src/charter/review.rs

why-veto = a veto
why-ratification = a ratification

## contracts/api/src/charter/roles.rs

why-because-duplicate-role = appears twice in the charter
why-roles-name = role's name
why-roles-duties = role's duties
why-roles-commitment = role's commitment
why-because-rotation-needs-term = takes turns, so it needs a term
why-because-zero-allowance = has an allowance of nothing
why-because-allowance-with-acclamation = has an allowance, so it is not filled by acclamation: coins never move because nobody spoke
why-word-roles = roles
why-word-everything = everything
why-word-spends = spends
why-word-name = name
why-word-duties = duties
why-word-commitment = commitment
why-word-decision = decision
why-word-acclamation = acclamation
why-word-rotation = rotation

## contracts/api/src/document.rs

why-documents-name = document's name
why-documents-title = document's title
why-documents-link = document's link
why-word-requirement = requirement
why-word-agreement = agreement

## contracts/api/src/error/cells.rs

why-group-name-length = a { $what } has 1 to { $limit } bytes, not { $bytes }
why-document-text-length = a { $what } has 1 to { $limit } bytes, not { $bytes }
why-document-hash-length = a document's sha-256 has 32 bytes, not { $bytes }
why-document-too-many-answers = a cell state answers at most { $limit } requirements, not { $found }
why-document-not-a-cell-state = only a cell state answers requirements, document '{ $kind }' does not
why-unknown = there is no document '{ $kind }'{ $version }
why-document-unknown = there is no document '{ $kind }'
why-document-unknown-version = there is no document '{ $kind }' of version { $version }
why-document-other-owner = document '{ $kind }' belongs to { $owner }, and this proposal is between { $parties }: give it another name
why-party-wrong-count = a proposal is between 2 and { $limit } parties, not { $found }
why-party-listed-twice = seat { $seat } appears twice among the parties
why-party-not-eligible = seat { $seat } can't be a party: only the seat of a linked group with a vote is
why-party-only-documents = a proposal between parties does nothing but adopt documents of theirs: what belongs to all is decided by all
why-party-only-parties-rescind = proposal { $proposal } was decided between { $parties }: only they can take it back
why-subgroup-no-core-seat = subgroup '{ $name }' would have no core seat
why-wind-up-group-active = the group goes on: { $seats } seats vote, and { $ending }
why-wind-up-group-still-starting = the group goes on: { $seats } seats vote, and nobody has been able to decide in it so far: it can be wound up from { $until_at } (unix seconds) on
why-wind-up-proposal-pending = proposal { $proposal } may still be carried out: execute it first, or wait until it has ended
why-wind-up-too-many-denoms = a winding-up names at most { $limit } denominations, not { $found }
why-wind-up-nothing-left = nothing is left for the heir
why-ending-sunset = its sunset is at { $sunset_at } (unix seconds)
why-ending-no-sunset = it has no sunset
why-seats = seats { $seats }
why-word-all = all

## contracts/api/src/error/deciding.rs

why-proposal-unknown = there is no proposal { $proposal }
why-proposal-empty-electorate = nobody could vote: no seat had a vote at the start of block { $height }
why-proposal-empty-office = nobody could vote: { $office } had no holder at the start of block { $height }
why-proposal-no-deposit = proposal { $proposal } has no deposit to give back
why-proposal-deposit-held = proposal { $proposal } is { $status }: its deposit comes back when it has ended
why-proposal-not-open = proposal { $proposal } is { $status }, not open
why-proposal-not-executable = proposal { $proposal } is { $status }: only a passed one is executed
why-proposal-delayed = proposal { $proposal } rests until { $until_at } (unix seconds), it is { $now_at }
why-proposal-undecided = proposal { $proposal } is undecided until { $until_at } (unix seconds), it is { $now_at }
why-proposal-not-resolving = proposal { $proposal } is { $status }: a new version can replace only a blocked one, while it is resolving
why-proposal-too-many-versions = proposal { $proposal } is version { $limit }, and a proposal has at most { $limit } versions
why-proposal-version-changes-parties = the new version of proposal { $proposal } would be between other seats: open another proposal
why-proposal-version-changes-procedure = the new version would be decided by procedure '{ $new }', the proposal by '{ $old }': open another proposal
why-proposal-version-adds-cycle = proposal { $proposal } did not open a cycle of { $denom } until now: open another proposal
why-proposal-already-decided = proposal { $proposal } is decided: { $outcome }
why-proposal-never-decided = proposal { $proposal } is { $status }: nothing was decided
why-proposal-is-a-mirror = proposal { $proposal } is a mirror, which can only be rolled up
why-proposal-not-a-mirror = proposal { $proposal } is not a mirror, there is nothing to roll up
why-proposal-text-too-long = a { $what } has at most { $limit } bytes, not { $bytes }
why-proposal-no-title = a proposal needs a title
why-proposal-hash-length = a sha-256 has 32 bytes, not { $bytes }
why-proposal-too-late-to-ask-groups = the first half of the relay buffer ended at { $until_at } (unix seconds), it is { $now_at }: group seats can't be asked any more
why-proposal-nobody-to-ask = proposal { $proposal } has no group seat left to ask
why-proposal-too-many-in-call = a call names at most { $limit } { $what }, not { $found }
why-proposal-not-absent = seat { $seat } can't be counted as absent: { $why }
why-ballot-not-in-electorate = seat { $seat } is not in the electorate of proposal { $proposal }
why-ballot-already-voted = seat { $seat } has voted on proposal { $proposal }, where ballots can't change
why-ballot-reason-too-long = a reason has at most { $limit } bytes, not { $bytes }
why-ballot-choice-not-allowed = { $choice } is not a choice here: the rule allows { $known }
why-ballot-block-needs-reason = a block or objection needs a reason
why-ballot-no-objection = seat { $seat } has no open objection to proposal { $proposal }
why-ballot-choice-not-allowed-while-resolving = while resolving, seat { $seat } may turn its block into yes or abstain, not into { $choice }
why-ballot-batch-size = a batch has 1 to { $limit } ballots, not { $found }
why-ballot-expired = the ballot expired at { $expires_at } (unix seconds), it is { $now_at }
why-ballot-wrong-revision = the ballot is revision { $revision } of seat { $seat }, the next is { $next }
why-ballot-unsigned = the { $what } carries no signature
why-ballot-wrong-signature-count = seat { $seat } needs { $needed } signatures, the { $what } carries { $found }
why-ballot-signed-twice = wallet { $wallet } appears twice on the { $what }
why-ballot-wallet-of-other-seat = wallet { $wallet } does not belong to the seat of this { $what }
why-ballot-signature-invalid = wallet { $wallet }: { $why }
why-word-ballot = ballot
why-word-order = order
why-word-title = title
why-word-link = link
why-word-text = text
why-word-reason = reason
why-word-concern = concern
why-word-role = role
why-word-seats = seats

## contracts/api/src/error/delegation.rs

why-delegation-not-allowed = the charter in force lets no seat carry another's weight
why-delegation-delegate-not-eligible = seat { $seat } can't carry the weight of seat { $of }: { $why }
why-delegation-unknown-procedure = the charter in force has no procedure '{ $name }', and what a group above asks is 'upstream'
why-delegation-end-out-of-range = a delegation ends after { $now_at } and by { $latest_at } (unix seconds), not at { $until_at }
why-delegation-no-vote = seat { $seat } has no vote that another one could carry
why-delegation-delegate-full = seat { $seat } carries the weight of { $limit } seats, which is as many as it may
why-delegation-no-delegate = seat { $seat } has no delegate

## contracts/api/src/error/founding.rs

why-group-not-founded = group '{ $name }' is not founded yet
why-group-already-founded = group '{ $name }' was founded already; seats are admitted by a decision now
why-group-unsealed = the group is unsealed: its contract's admin is { $admin }, and must be the group itself or nobody
why-group-ended = group '{ $name }' ended at { $sunset_at } (unix seconds), it is { $now_at }
why-group-waiting-for-voters = { $joined } of { $voters } founding members have joined: the group waits until more than half have
why-group-too-many-founding-seats = a founding message has at most { $limit } seats, not { $found }
why-group-convert-with-folkmoot-upgrade = the group's records are of version 2 (release 26a1be1) and must be converted by folkmoot-upgrade first
why-group-unknown-record-version = there is a record of a version that this code doesn't know: { $record }
why-group-unexpected-reply = nothing awaits this reply
why-group-cannot-migrate = can't migrate { $stored } to { $code }

## contracts/api/src/error/houses.rs

why-review-response-time-out-of-range = a response time lies between 1 s and { $limit }, not { $response_time }
why-review-house-still-active = a house lets a group go by its own decision, or when nobody in it has a vote: { $seats } seats have one
why-review-required-review-missing = { $house } guards the rules and the code, and has not reviewed proposal { $proposal } as the guard in force asks: open it again
why-review-house-not-reached = { $house } did not answer about proposal { $proposal }; when a contract asks, that counts for nothing: refer it from an account
why-review-not-referred = proposal { $proposal } is { $status }: it is not waiting for a house
why-review-in-progress = proposal { $proposal } is under review by a house until { $until_at } (unix seconds), it is { $now_at }
why-review-window-over = proposal { $proposal } of { $group } can't be stopped any more: its window has ended
why-review-no-notice = there is no notice of proposal { $proposal } of { $group }
why-review-needs-ratification = proposal { $proposal } of { $group } needs the yes of this group: there is nothing to veto
why-review-veto-already-open = veto { $veto } about proposal { $proposal } is open: only one can be open at a time
why-review-repeats-veto = this repeats proposal { $proposal }, which was vetoed, so it goes ahead only if the oversight group votes Yes
why-review-not-a-veto = proposal { $proposal } is not a veto
why-review-veto-not-failed = veto { $proposal } is { $status }: there is no failure to report
why-review-veto-cannot-be-withdrawn = proposal { $proposal } is a veto, which can't be withdrawn or amended
why-review-concern-length = a concern or its answer has 1 to { $limit } bytes, not { $bytes }
why-review-concern-already-raised = seat { $seat } has raised a concern about proposal { $proposal }
why-review-too-many-concerns = at most { $limit } concerns are raised about a proposal
why-review-no-concern = seat { $seat } has no concern about proposal { $proposal }

## contracts/api/src/error/mod.rs

why-permission-not-a-member = { $sender } holds no seat in this group
why-permission-not-core = seat { $seat } has standing { $standing }, only core seats may do this
why-word-contributor = contributor
why-word-observer = observer
why-word-core = core
why-permission-group-has-not-joined = the group in seat { $seat } has not joined yet
why-permission-needs-signatures = seat { $seat } needs { $needed } signatures, a transaction carries 1: send signed ballots and orders
why-permission-not-for-group-seat = seat { $seat } is a group seat: it votes by the roll-up of its mirror, and leaves by its group's decision
why-permission-not-representative = seat { $seat } is not a representative
why-permission-not-founder = only the founder { $founder } may do this, not { $sender }
why-permission-only-the-group-itself = only the group itself may do this, in an execution; not { $sender }
why-permission-not-proposer = only the proposer, seat { $proposer }, may do this, not seat { $seat }
why-permission-not-outside-proposer = only the proposer may do this, not { $sender }
why-permission-may-not-propose = seat { $seat } may not propose by procedure '{ $procedure }': only { $only } may
why-permission-wrong-deposit = proposing takes a deposit of exactly { $deposit }, but { $sent } was sent
why-word-nothing = nothing
why-permission-not-in-role = seat { $seat } does not hold role '{ $role }'
why-permission-coins-unexpected = this message takes no coins, { $coins } were sent: use contribute or stake
why-permission-coins-missing = { $message } needs coins, none were sent
why-seat-unknown = there is no seat { $seat }
why-seat-gone = seat { $seat } was given up or removed
why-seat-holder-already-member = { $holder } already holds seat { $seat }
why-seat-group-account-cannot-hold = { $account } is a group account, which can't hold a seat
why-seat-not-a-group = seat { $seat } is not a group seat
why-seat-weight-out-of-range = a seat's weight lies between 1 and { $limit }, not { $weight }
why-seat-total-weight-overflow = the weights of all seats add up to more than { $max }
why-seat-too-many = a group has at most { $limit } { $what }
why-word-houses = houses
why-word-founding-officers = founding officers
why-word-founding-voters = the number of founding voters
why-proposers-representatives = representatives
why-seat-too-many-to-weigh = the weighting can't change: { $seats } seats would be weighed anew, at most { $limit } fit one decision
why-seat-change-not-allowed = seat { $seat }: { $why }
why-seat-wallet-of-other-seat = { $wallet } is not a wallet of seat { $seat }
why-seat-wallet-not-offered = seat { $seat } has not offered { $wallet } a place: one of its wallets must add it first
why-seat-too-few-wallets-left = seat { $seat } needs { $needed } wallets, it would have { $left }: add one first
why-link-not-a-contract = { $address } is not a contract on this chain
why-link-code-not-trusted = { $address } runs code { $checksum }, which the charter does not trust
why-link-unsealed = { $address } is unsealed: its admin is { $admin }, and must be the contract itself or nobody
why-link-own-member = a group can't sit in itself
why-link-own-house = a group can't be its own house
why-link-already-exists = there is already a link with { $group }
why-link-unknown = there is no link with { $group }
why-link-proposal-needs-decision = this group decided to open proposal { $proposal } in { $group }: only a decision withdraws it, and no representative
why-link-only-offered = the link with { $group } is only offered: the other side has not decided on it
why-link-nothing-to-end = there is nothing to let go of: { $group } has heard of every ended link, and until this group itself has ended, links end by decision
why-link-roll-up-pending = mirror { $mirror } has a vote for that group: roll it up first
why-link-periods-differ = { $group } decided on a { $what } of { $theirs }, this group on { $ours }
why-link-lead-time-too-short = a lead time of { $lead_time } is shorter than this group needs: { $needed }
why-link-lead-time-out-of-range = a lead time lies between 1 s and { $limit }, not { $lead_time }
why-link-proposal-outside-link = the joint proposal opened in block { $origin }, but the link covers only blocks after { $since } and up to { $now }
why-link-too-deep = a joint proposal is handed down at most { $limit } levels, this is level { $depth }
why-link-mirror-would-end-late = the mirror would end at { $mirror_at } (unix seconds), the joint proposal ends at { $joint_at }
why-link-answer-invalid = { $group } did not answer as a group does

## contracts/api/src/error/orders.rs

why-order-batch-size = a batch has 1 to { $limit } orders, not { $found }
why-order-message-not-allowed = an order can't carry this message: votes go by cast_ballots, stakes by stake_for, and what anybody may send needs no order
why-order-expired = the order expired at { $expires_at } (unix seconds), it is { $now_at }
why-order-expiry-too-late = an order expires by { $latest_at } (unix seconds), not at { $expires_at }
why-order-signed-by-other-seat = the order is for seat { $seat }, but its signers act for seat { $signers }
why-order-already-executed = order { $number } of seat { $seat } was carried already
why-order-content-hash-missing = the order names no content hash of proposal { $proposal }
why-order-other-version = the order is for another version of proposal { $proposal }, which is now version { $version }
why-order-content-hash-unexpected = the order names a content hash, but its act is not about an open proposal of this group
why-order-cancelled = order { $number } of seat { $seat } was cancelled: sign a new one
why-order-too-many-queries = a batch has at most { $limit } queries, not { $found }
why-order-nested-batch = a batch of queries can't contain another batch

## contracts/api/src/error/recovery.rs

why-recovery-wrong-guardian-count = a recovery plan has no guardians or 2 to { $limit }, not { $found }
why-recovery-guardian-not-eligible = seat { $seat } can't be a guardian: guardians are other members, each named once
why-recovery-no-plan-change = no change of the recovery plan of seat { $seat } is announced
why-recovery-not-guardian = seat { $by } is not a guardian of seat { $seat }
why-recovery-wrong-code = { $key } is not the recovery code of seat { $seat }
why-recovery-not-announced = no recovery of seat { $seat } is announced
why-recovery-not-new-wallet = { $key } is not the new wallet of seat { $seat }
why-recovery-too-early = the notice of the recovery ends at { $from_at } (unix seconds), it is { $now_at }
why-recovery-contested = the recovery of seat { $seat } is contested: a decision must settle it
why-recovery-already-upheld = a decision has upheld the recovery of seat { $seat }
why-recovery-not-contested = the recovery of seat { $seat } was not contested before this proposal opened
why-recovery-not-endorsed = the guardians or the recovery code of seat { $seat } must name { $wallet } first
why-recovery-code-suspended = the recovery code of seat { $seat } is suspended and can't start a recovery
why-recovery-already-only-wallet = that wallet is already the only wallet of seat { $seat }
why-recovery-newer-than-proposal = a recovery of seat { $seat } is newer than this proposal
why-recovery-not-delegate = seat { $seat } is not the seat of a voting delegate in a federation
why-recovery-may-not-hand-over = only its delegate or two elected officers can hand over seat { $seat }, with wallets that aren't being removed
why-recovery-handover-must-wait = a handover has to wait until the recovery or handover of seat { $seat } has ended
why-recovery-holder-changed = seat { $seat } got another holder after this proposal opened
why-recovery-seat-frozen = seat { $seat } is being recovered: its money and wallets are frozen
why-recovery-wallet-being-removed = { $key } is being removed from its seat and can't begin a change
why-recovery-stake-will-be-paid-out = seat { $seat } owns { $coins }, which will be paid to { $address }: if the member has only lost a key, recover the seat instead
why-recovery-stake-will-be-locked = seat { $seat } owns { $coins } and has no pay-out address, so that money will be locked: if the member has only lost a key, recover the seat instead

## contracts/api/src/error/roles.rs

why-role-unknown = the charter in force has no role '{ $role }'
why-role-full = role '{ $role }' has no free place: { $places } of { $places } are taken
why-role-other-filling = role '{ $role }' is filled by { $filling }, not by { $wanted }
why-role-too-many-apprentices = role '{ $role }' has at most { $limit } apprentices
why-role-not-held = seat { $seat } neither holds { $office } nor is nominated for it
why-role-group-cannot-hold = seat { $seat } is a group seat, and only a person can hold an office
why-role-already-nominated = seat { $seat } has been nominated for role '{ $role }' already; it can be again from { $from_at } (unix seconds) on, it is { $now_at }
why-role-too-many-nominations = role '{ $role }' has at most { $limit } nominations at a time
why-role-not-nominated = seat { $seat } is not nominated for role '{ $role }'
why-role-objections-closed = objections were taken until { $until_at } (unix seconds), it is { $now_at }
why-role-objections-still-open = objections are taken until { $until_at } (unix seconds), it is { $now_at }
why-role-nomination-objected = seat { $by } objected to seat { $seat } in role '{ $role }'
why-role-reason-length = a reason has 1 to { $limit } bytes, not { $bytes }
why-role-nobody-in-turn = no core seat is free to take a turn in role '{ $role }'
why-role-no-allowance = role '{ $role }' has no allowance
why-role-allowance-exceeded = role '{ $role }' may spend { $left } until { $until_at } (unix seconds), not { $amount }
why-special-rule-invalid = the rule '{ $name }' { $why }
why-because-duplicate-rule = appears twice
why-because-topic-needs-office = has a topic that is only for an office
why-because-duplicate-topic = repeats a topic
why-because-role-not-filled-by-decision = needs a role that is filled by decision
why-because-quorum-below-half = needs a quorum of at least half
why-because-quorum-below-two-places = needs a quorum of at least two places
why-because-role-too-powerful = can't fill a role that decides, admits members or recovers seats
why-because-only-members-elect-and-recall = can't take elections or recalls from the members
why-because-payment-limit-out-of-range = needs a payment limit above 0 and within its total
why-special-word-rules = special rules
why-special-word-topics = topics
why-special-word-cap = the number of members in a quorum
why-special-word-people = the number of people per year
why-special-word-address = the length of an address
why-special-rule-office-needs-recall-rule = an office needs a rule for recalls with at most 75% of the votes cast, a quorum of at most two thirds, and at most 60 days
why-special-rule-needs-equal-votes = a limit or a quorum that counts people needs equal votes
why-special-rule-holdover-not-allowed = role '{ $role }' rotates, or has an allowance or unlimited powers, so it must end with its term
why-special-rule-unknown = the group has no rule '{ $name }'
why-special-rule-not-covered = the rule '{ $name }' doesn't cover this proposal
why-special-rule-version-changes-rules = the new version falls under other rules, so it must be a new proposal
why-special-rule-office-cannot-use-meeting = an office's decision can't wait for a members' meeting
why-special-rule-office-too-empty = the members have filled { $chosen } of the office's { $places } places, and it needs more than half
why-special-rule-payment-limit-exceeded = the office can pay at most { $limit } now, not { $amount }
why-special-rule-people-limit-exceeded = the office's yearly number of people has { $left } left, not { $found }
why-special-rule-seat-protected = only the members can decide this, because seat { $seat } { $why }
why-because-recalled = was recalled
why-because-officer-or-teller = has a role or is a teller
why-because-won-appeal = won an appeal in the past year
why-because-already-in-office = is already in office
why-special-rule-first-group-needs-members = only the members can admit the first member group
why-special-rule-already-proposed = proposal { $proposal } is already about this
why-special-rule-outdated = the members have changed the office or the rules since this was proposed
why-special-rule-overturned = the members have overturned this decision
why-special-rule-upstream-cannot-use-meeting = a proposal to a parent group can't name a meeting
why-special-rule-group-cannot-vote-by-proposing = a member group can't vote by proposing, because its members decide its vote
why-special-rule-prevents-secrecy = choosing consent would take away the right to a secret ballot
why-special-rule-admission-overturned = the members overturned this admission in the past year
why-special-rule-appeal-cannot-be-withdrawn = an appeal can't be withdrawn
why-role-core-limit-exceeded = the charter limits the core seats to { $limit }, this would be number { $count }

## contracts/api/src/error/treasury.rs

why-treasury-insufficient-funds = { $fund } has { $there } { $denom }, { $asked } are asked for
why-treasury-amount-too-large = { $amount } { $denom } is more than the books can hold, which is { $max }
why-treasury-too-many-denoms = a seat stakes at most { $limit } denominations
why-treasury-cycle-still-running = cycle { $cycle } of { $denom } runs until { $ends_at } (unix seconds): only one can run at a time
why-treasury-cycle-ended = cycle { $cycle } of { $denom } ended at { $ends_at } (unix seconds)
why-treasury-unknown-cycle = there is no cycle { $cycle } of { $denom }
why-treasury-cycle-end-out-of-range = a cycle ends after { $now_at } and by { $latest_at } (unix seconds), not at { $ends_at }
why-treasury-no-pledges = nobody has pledged { $denom } for the next cycle
why-treasury-nothing-to-settle = seat { $seat } has no share of an ended cycle of { $denom }
why-treasury-no-claim = nothing in { $denom } is due to { $claimant }
why-treasury-no-pay-out-address = seat { $seat } has no cosmos wallet that it could be paid to: its claims wait until it names a pay-out address
why-treasury-pays-itself = a group can't pay itself
why-treasury-no-pay-out-change = seat { $seat } has announced no new pay-out address
why-treasury-money-reserved = { $reserved } { $denom } belong to stakes, pools, claims and deposits, only { $balance } would be left: nothing is paid
why-treasury-totals-inconsistent = the books of { $denom } don't add up

## contracts/api/src/msg/treasury.rs

why-seat = seat { $seat }

## contracts/api/src/wallet.rs

why-because-not-a-passkey = a passkey is a compressed point of P-256: 66 hex digits that begin with 02 or 03
why-wallet-malformed = wallet '{ $wallet }' is malformed: { $reason }
why-wallet-ethereum-malformed = wallet '{ $wallet }' is malformed: { $reason }
why-wallet-passkey-malformed = wallet '{ $wallet }' is malformed: { $reason }
why-wallet-not-an-account = wallet '{ $wallet }' has { $bytes } bytes, an account has 20: a contract can't be a wallet
why-wallet-wrong-count = a seat of keys has 1 to { $limit } wallets, not { $found }
why-wallet-listed-twice = wallet '{ $wallet }' appears twice in one seat
why-wallet-wrong-signature-count = { $needed } signatures can't be asked of { $wallets } wallets

## contracts/rules/src/absence.rs

why-absence-still-a-seat = it is still a seat
why-absence-already-counted = its ballot is counted
why-absence-not-asked = it was not asked
why-absence-no-vote = it had no vote

## contracts/rules/src/address.rs

why-ethereum-address-malformed = an ethereum address is 0x and 40 hex digits
why-ethereum-address-wrong-checksum = the case of its letters is not its checksum (EIP-55): it would be written { $checked }
why-ethereum-address-zero = nobody has the key of the zero address

## contracts/rules/src/ballot.rs

why-public-key = public key of { $length } bytes is not an uncompressed one of 65 bytes that start with 0x04

## contracts/rules/src/canonical.rs

why-json-integer-too-large = integer { $integer } is beyond 2^53, write it as a decimal string
why-json-duplicate-key = object key '{ $key }' appears twice
why-json-not-canonical = value has no canonical JSON: { $reason }

## contracts/rules/src/decimal.rs

why-not-plain-decimal-number = { $text } is not a plain decimal number
why-not-number-below-2-128 = { $text } is not a number below 2^128

## contracts/rules/src/lead_time.rs

why-joint-period-no-relay-buffer = relay buffer is 0 s, it must be above 0
why-joint-period-too-short = joint period { $period } < internal { $max_lead_time } + relay buffer { $buffer }

## contracts/rules/src/numbers.rs

why-number-error = '{ $text }' is no number of a { $what }: it takes a whole number up to { $most }
why-word-seat = seat
why-word-proposal = proposal

## contracts/rules/src/ratio.rs

why-ratio-zero = ratio { $numerator }/{ $denominator } is zero, it must be above 0
why-above-one = ratio { $numerator }/{ $denominator } is above 1
why-zero-denominator = ratio { $numerator }/0 has no meaning
why-denominator-too-large = denominator { $denominator } of the ratio is above the limit of { $max_denominator }

## contracts/rules/src/rule.rs

why-rule-threshold-above-all = a strict threshold must be below 1, this one is { $threshold }: more than all can't say yes
why-rule-needs-resolving-round = a rule that passes over { $blocks } blocks needs a resolving round first
why-rule-resolving-needs-consent = only a consent rule has a resolving round
why-rule-fallback-by-consent = a fallback decides by a threshold, not by consent
why-preset-error = preset { $preset } is not one of majority, equal_partners, supermajority, two_thirds, double_majority, three_quarters, consensus, consensus_minus_one, sociocratic_circles

## contracts/rules/src/shares.rs

why-shares-zero-total = the shares are of nothing
why-shares-total-too-large = the shares are of { $of }, the limit is { $max_of }
why-shares-wrong-sum = the shares do not add up to the { $of } they are of

## contracts/rules/src/tally.rs

why-tally-overflow = the tally of { $part } has no room for { $amount } more
why-tally-not-counted = { $amount } can't be taken from the { $counted } counted as { $part }

## contracts/rules/src/text.rs

why-text-invalid = the { $what } { $fault }
why-text-blank = has no visible character
why-text-outer-space = begins or ends with a space
why-text-invisible-character = has U+{ $sign } as character { $place }, which is invisible, can't be printed, reverses the text around it, or is stacked on it
why-has-no-visible-character = the { $what } has no visible character
why-begins-or-ends-with-space = the { $what } begins or ends with a space
why-has-u-as-character-which = the { $what } has U+{ $sign } as character { $place }, which is invisible, can't be printed, reverses the text around it, or is stacked on it

## contracts/rules/src/upstream.rs

why-upstream-mirror-undecided = the mirror is undecided, nothing can be rolled up yet

## contracts/rules/src/vocabulary.rs

why-choice-error = choice { $choice } is not one of yes, no, abstain, stand_aside, block
why-yes-no-abstain = yes, no, abstain
why-yes-abstain-stand-aside-block = yes, abstain, stand_aside, block
why-yes-block = yes, block
why-word-yes = yes
why-word-no = no
why-word-abstain = abstain
why-word-stand-aside = stand_aside
why-word-block = block
why-word-not-cast = not_cast

## contracts/rules/src/status.rs

why-word-open = open
why-word-undecided = undecided
why-word-resolving = resolving
why-word-delayed = delayed
why-word-referred = referred
why-word-passed = passed
why-word-executed = executed
why-word-execution-failed = execution_failed
why-word-expired = expired
why-word-rejected = rejected
why-word-no-quorum = no_quorum
why-word-blocked = blocked
why-word-vetoed = vetoed
why-word-lapsed = lapsed
why-word-withdrawn = withdrawn
why-word-superseded = superseded
why-word-rescinded = rescinded

## contracts/rules/src/wallet_formats/proof.rs

why-signature-ethereum-length = a signature of an ethereum wallet has 65 bytes, not { $bytes }, or 66 with 0x19 in front if it signed the text; a smart account's (ERC-1271, ERC-6492) can't be checked here: sign with a key
why-signature-cosmos-length = a signature of a cosmos wallet has 97 bytes, the compressed key and r and s, not { $bytes }
why-signature-passkey-malformed = a passkey's signature is r and s, the authenticator data and the client data, { $limit } bytes at most; this has { $bytes } and another form
why-signature-high-s = the signature is in its high-S form, which is not accepted
why-signature-does-not-match = the signature does not match: was it made by this wallet, for this chain, group, content and act?
why-signature-user-not-verified = the passkey did not verify its user: ask for userVerification 'required'
why-signature-foreign-frame = the passkey was used in a page embedded in another page

## contracts/group/src/lifecycle/create_subgroup.rs

why-groups-name = group's name
why-seats-name = seat's name

## contracts/group/src/state/charter/agreed.rs

why-charter-version = charter version

## contracts/group/src/contract.rs

why-group-below = the group below
why-house = the house

## contracts/group/src/links/member_groups.rs

why-groups-above = groups above
why-lead-time-plain = lead time

## contracts/group/src/state/links/trust.rs

why-because-this-group = which is this group
why-because-linked-group = which is linked with this group
why-because-message-reserved-for-groups = in words that only a group's own code says

## contracts/group/src/state/proposals/content.rs

why-list-of-actions = list of actions

## contracts/group/src/state/proposals/content_hash.rs

why-content-hash-has-32-bytes = a content hash has 32 bytes

## contracts/group/src/state/proposals/status.rs

why-past-its-deadline = past its deadline
why-word-ended = ended
why-word-decided = decided

## contracts/group/src/actions/preflight.rs

why-fund-cycle-pool = the pool of cycle { $number }
why-fund-common-without-refunds = the common fund, without refunds and handovers,
why-fund-common = the common fund
why-because-code-already-in-use = is this group's already
why-because-group-has-no-admin = can't be this group's, which nobody can change
why-because-code-not-on-chain = is not on this chain

## contracts/group/src/actions/preflight/seats.rs

why-because-only-delegates-offer-seats = only a voting delegate in a federation can offer its seat, and only to a group
why-because-group-seat-cannot-change-holder = a group joins and leaves by its link: remove the seat and admit another

## contracts/group/src/proposals/proposer.rs

why-proposers-standing = seats from { $standing } on
why-proposers-role = holders of role '{ $name }'
why-office-role = role '{ $name }'
why-office-representatives = the representatives' office

## contracts/group/src/links/overseers.rs

why-reviewed-groups = reviewed groups
why-response-time-plain = response time

## contracts/group/src/optimistic_approval/incoming_requests.rs

why-review-recently-vetoed = the same was vetoed: not before { $until_at } (unix seconds)
why-review-too-many-notices = { $max_open_notices } notices are open
why-review-window-too-short = the window is shorter than { $response_time }

## contracts/group/src/seats/delegating.rs

why-because-delegate-is-a-group = a group's vote is its own decision
why-because-same-seat = it is the same

## contracts/group/src/state/seats/active.rs

why-decision-about-seat-that-none = a decision is about a seat that is none any more

## contracts/group/src/seats/membership.rs

why-group-seats = group seats

## contracts/group/src/state/seats/seat.rs

why-because-seat-has-no-wallets = only a seat of keys has wallets and a pay-out address

## contracts/group/src/seats/wallets.rs

why-because-removal-not-announced = its removal has not been announced
why-because-no-pay-out-address = it has stakes or claims and nowhere to be paid: name a pay-out address first

## contracts/group/src/state/treasury/stakes.rs

why-fund-free-stake = the free stake of seat { $seat }

## The refusals of a site's own chain

why-group-suspended = the site's host has suspended this group
why-site-charges-no-fees = this site charges no fees, but your wallet added { $fee }: nothing was paid; set the fee to 0 in the wallet, and sign again
why-site-paused = the site's clock may be wrong, so the site is paused until its host corrects or confirms the clock
why-vote-cut-short = proposal { $number } can't be carried out, because the site was down or the group suspended during its vote; propose it again
why-review-cut-short = proposal { $number } can't be carried out, because the site was down or the group suspended during its review; propose it again
why-decisions-wait-cut-short = proposal { $number } can't be carried out, because the site was down or the group suspended during its waiting period; try again once members have had the lost time
why-members-wait-cut-short = this step for seat { $seat } can't take effect yet, because the site was down or the group suspended during its waiting period; try again once members have had the lost time
why-site-catching-up = the site is catching up after it was down; try again soon

## The refusals that receipts store

why-seat-replaced-by-later-ballot = the seat replaced it by a later ballot before it was carried, receipt { $receipt }
why-account-has-no-fee-grant = account { $address } has no fee grant from { $granter }
why-account-which-pays-for-group = account { $address }, which pays for group { $group }, has { $balance } and needs { $needed }
why-ballot-kept-for-proposal-cant = a ballot kept for proposal { $proposal } can't be read
why-no-account = no account signs for group { $group }: configure one for it, or a carrier
why-duty-answer = the contract's answer in transaction { $hash } can't be read: { $reason }
why-were-spent-for-group-today = { $spent } were spent for group { $group } today, and { $fee } more are above its budget of { $budget } a day, of which { $kept } % are kept for what is more urgent
why-order-expired-at-this-relayer = the order expired at { $expires_at } and this relayer has not seen it carried; it is { $now_at } now. Somebody else may have carried it: look at the group before you sign it again
why-order-kept-for-group-cant = an order kept for group { $group } can't be read: { $error }
why-group-refuses-all-orders = group { $group } refuses all orders
why-ballot-expired-at-before-could = the ballot expired at { $expires_at } before it could be carried; it is { $now_at } now
why-proposal-takes-no-ballots-any = the proposal takes no ballots any more, it is { $status }; the ballot could not be carried before
why-simulated = the chain would refuse it: { $reason }
why-foreseen = it would be paid for in vain: { $reason }
why-refused = the chain refused transaction { $hash }: { $refusal }
why-failed = transaction { $hash } failed at height { $height }: { $refusal }
why-too-much-gas = it takes { $gas } gas, more than max_gas, which is { $max }
why-unfunded = account { $address } can't pay: { $reason }; send it some { $denom }
why-timed-out = transaction { $hash } did not get into any block up to { $timeout_height }
why-contended = account { $address } was used by somebody else { $attempts } times in a row
why-writer-unknown = transaction { $hash } may still get into a block up to { $timeout_height }: the chain did not move for { $seconds } s
why-unannounced = the transaction was not sent: { $reason }
why-stopped = the account's writer has stopped
why-too-dear = a unit of gas costs { $price }, and max_gas_price is { $most }: raise it, or wait

## Invitations

why-invitation-wrong-count = a batch has 1 to { $limit } invitations, not { $found }
why-invitation-hash-length = a list hash or root has 32 bytes, not { $found }
why-invitation-founding-batch-invalid = a group invites its founding members once, and waits for them until { $latest_at } (unix seconds) at most
why-invitation-officer-not-appointed = a membership officer can invite people only if the role is filled by decision
why-invitation-unknown-batch = there is no batch of invitations { $batch }
why-invitation-not-inviter = only seat { $inviter } can issue the invitations of batch { $batch }
why-invitation-expired = the invitation expired at { $until_at } (unix seconds)
why-invitation-not-issued = the invitation was replaced, revoked or never issued
why-invitation-signature-invalid = the invitation's key did not sign this claim
why-invitation-already-used = the invitation has been used by seat { $seat }
why-invitation-set-up-invalid = a group is set up once, and its only founding document is its purpose
why-invitation-unlimited-role = role '{ $role }' has unlimited powers, so only the members can fill it
why-invitation-officer-invalid = role '{ $role }' is reserved twice for one person, or for somebody who isn't invited
why-invitation-first-term-out-of-range = the first term in role '{ $role }' must end in the future, and within one full term
why-invitation-role-reserved = role '{ $role }' is reserved for a founding officer
why-invitation-nothing-to-confirm = none of these officers is waiting for your confirmation
why-invitation-waiting-for-founders = { $claimed } of { $count } founding members have joined: the group waits for most of them until { $until_at } (unix seconds)

## The books

why-books-not-a-books-denom = the books are kept in a denomination such as books~EUR, not { $denom }
why-books-not-coins = { $denom } exists only in this group's books, and can only be spent from the common fund
why-books-entry-repeated-or-too-many = this entry is already waiting to be confirmed, or { $limit } others are
why-books-entry-not-pending = no such entry is waiting to be confirmed
why-books-stake-already-waiting = this member already has a stake that is waiting
why-books-stake-pledge-invalid = only the owner of a stake can pledge it, and at most its amount
why-books-not-own-stake = only its owner or its recorder can discard a stake
why-books-stake-needs-decision = this stake counts only by a decision of the members
why-books-stake-not-due = this stake must first be confirmed, and then go uncontested for a week
why-books-committee-has-no-income = a committee's money comes only from the group that founded it
why-books-budget-payee-invalid = a budget can only go to a subgroup that has no books of its own, and back
why-books-stake-too-large = a stake can be at most { $limit }, not { $amount }
why-books-money-promised = approved payments need this money, so at most { $there } { $denom } can be taken out
why-books-no-payment = the books have no such payment, or it has been cancelled already
why-books-cancel-needs-members = only a decision of the members can cancel a payment
why-books-cannot-confirm-own-entry = another member must confirm the entry

## Joint books

why-venture-no-books = the joint group keeps no books
why-venture-has-books = the group already keeps books
why-venture-still-forming = the joint venture starts only once all partners have agreed
why-venture-not-forming = the joint venture has already started or ended
why-venture-ended = the joint venture has ended, or the time to agree to it has passed
why-venture-may-still-agree = no partner has refused, and they can agree until { $until_at } (unix seconds)
why-venture-not-a-partner = { $group } is not a partner in this joint group
why-venture-other-currency = the joint books are kept in { $denom }, not { $found }
why-venture-more-than-requested = the joint group has asked for { $left }, which is less than { $amount }
why-venture-too-many-shares-waiting = { $limit } of this partner's shares are still waiting to be confirmed, which is the limit
why-venture-two-shares = a proposal can pay only one share into each joint group
why-venture-account-holder-left = the account holder has left, so new entries and payments wait until it is settled with
why-venture-account-holder-has-entries = confirm or discard the waiting entries before the account holder changes
why-venture-silent-account-holder = a silent partner can't become the account holder
why-venture-more-than-paid = only { $paid } of this share can be reversed, which is less than { $amount }
why-venture-no-share = this group has paid no such share
why-venture-no-payment-limit = the group has no limit for paying shared costs, so this payment needs a vote
why-venture-payee-not-a-partner = the limit for shared costs covers payments only to the group's partners
why-venture-cost-already-paid = this cost has already been paid
why-venture-no-joint-group-named = the entry names no joint group
why-venture-cannot-confirm-own-entry = another partner must confirm the entry
why-venture-not-account-holder = the partner that holds the bank account must take this step
why-venture-partners-only = only the partners' treasurers keep a joint group's books
why-venture-entries-waiting = confirm or discard the waiting entries before the joint venture closes
why-venture-no-longer-silent = the partner is no longer silent, so removing it needs a new proposal
why-venture-seconds = the seconds to agree
why-venture-partners = the number of partners
