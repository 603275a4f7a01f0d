//! Items of the contract crates.

functions! { folkmoot_api::ContractError: refusal(_) }
functions! { folkmoot_api::GroupClient: execute(_, _, _) }
functions! { folkmoot_api::action::Action: kind(_), seat_mut(_), touches_rules(_), cycle(_), coins(_) }
variants! { folkmoot_api::action::Action: Spend { to, amount, cycle }, Contribute { group, amount, cycle }, Stake { group, amount },
Pledge { group, amount }, TakeStake { group, amount }, AdmitSeat { seat }, RemoveSeat { seat },
ChangeSeat { seat, revision, name, standing, holder, weight }, Join { group, lead_time }, Leave { group },
AmendCharter { version, charter }, Appoint { seat, role, apprentice }, Release { seat, role }, ProposeUpstream { group, proposal },
WithdrawUpstream { group, proposal }, Rescind { proposal }, OpenCycle { denom, ends_at }, Upgrade { code_id },
Call { contract, msg, funds }, AdoptDocument(_), FoundSubgroup(_), AppointHouse { group, response_time }, DismissHouse { group },
BecomeHouse { group, response_time }, EndReview { group }, AnswerConcern { house, proposal, seat, text },
Veto { group, proposal, ground } }
variants! { folkmoot_api::action::ActionError: TooMany { limit, found }, CoinCount { limit, found }, Text(_), ZeroAmount { denom },
DoubledDenom { denom }, Overflow { denom }, TooLong { limit, bytes }, MixedProcedures { first, second }, RescindAlone, VetoAlone,
CallTarget { contract, why }, CallMessage, Code { code_id, why }, Outdated { what, written, current },
NotRescindable { proposal, status } }
functions! { folkmoot_api::action::ActionKind: as_str(_) }
variants! { folkmoot_api::action::ActionKind: Spend, Seats, Links, AmendCharter, ProposeUpstream, Upgrade, Call, Documents, Subgroups,
Cycles, Concerns, Veto, Statement }
functions! { folkmoot_api::action::Bill: of(_), exceeds(_, _) }
functions! { folkmoot_api::action::Ground: as_str(_) }
variants! { folkmoot_api::action::Ground: MisalignedWithPurpose, BreachOfAgreement, CaptureOrMalice }
functions! { folkmoot_api::charter: reviewed_by(_, _) }
names! { folkmoot_api::charter: UPSTREAM }
fields! { folkmoot_api::charter::Admission: documents, max_lead_time, note }
fields! { folkmoot_api::charter::AgreedFigures: max_lead_time_below, shortest_lead_above, houses, shortest_response }
functions! { folkmoot_api::charter::AgreedFigures: response_of(_, _) }
fields! { folkmoot_api::charter::Allowance: amount, period }
variants! { folkmoot_api::charter::Basis: Equal, ByMembers, Fixed, ByContribution }
variants! { folkmoot_api::charter::CharterError: NoProcedure, LastMustCoverEverything { name }, DuplicateProcedure { name },
Unreachable { name }, Text(_), ProcedureName { limit, bytes }, CoversNothing { name }, Bar { name }, FirstStage { name },
Escalation { name }, NoPeriod { name }, TooLong { name, limit, value }, EarlyWithRevoting { name }, TooMany { what, limit, found },
Checksum { checksum }, Cap { limit, cap }, NoContributionDenom, ContributionDenom { limit, bytes }, GroupAccount { account, reason },
LeadTime { own, promised }, NoHouse { name, house }, HouseTwice { name, house }, Window { name, window, least },
ResponseTime { what, own, promised }, VetoReferred { name }, NoConcerns, Concerns { limit, found }, Blocks { name, limit, blocks },
Coin { name, limit }, UnknownVersion { version }, Sunset { sunset, now }, NoHeir, OwnHeir, Heir { heir, reason }, Note { limit, bytes },
Document(_), RoleText { what, limit, bytes }, Places { role, limit, places }, Role { role, why }, UnknownRole { procedure, role },
OfficeDecides { name, what }, SpendsOnSilence { name, what }, Deposit { name }, CoreLimit, Rule(_), Period(_) }
fields! { folkmoot_api::charter::CharterSpec: weighting, procedures, upstream, relay_buffer, execution_window, group_accounts, key_notice,
weight_notice, trusted_code, sunset, heir, admission, contribution_denom, concerns_to_extend, roles, core_limit, delegation }
functions! { folkmoot_api::charter::CharterSpec: check(_, _, _, _), denoms(_), can_begin(_, _, _), fits(_, _), procedure_for(_, _, _),
lead_time(_), weighs_by(_), veto_procedure(_), has_houses(_), guarded_path(_, _, _, _), guards_of(_, _, _), reviews_of(_, _, _, _),
role(_, _), simple(_, _) }
variants! { folkmoot_api::charter::Covers: Everything {  }, Kinds(_), SpendsAbove(_) }
variants! { folkmoot_api::charter::Delegating: Nowhere, InVotes, Everywhere }
functions! { folkmoot_api::charter::ElectorateKind: is_office(_) }
variants! { folkmoot_api::charter::ElectorateKind: CoreSeats, GroupSeats, Representatives, Role(_) }
functions! { folkmoot_api::charter::Filling: as_str(_) }
variants! { folkmoot_api::charter::Filling: Decision, Acclamation { window }, Rotation }
variants! { folkmoot_api::charter::LaterStage: Delay { duration }, Refer(_) }
fields! { folkmoot_api::charter::Procedure: name, covers, electorate, stages, proposers }
functions! { folkmoot_api::charter::Procedure: round(_), delay(_), later(_), refers(_), whole_time(_) }
variants! { folkmoot_api::charter::Proposers: CoreSeats, Standing(_), Representatives, Role(_), Anybody { deposit } }
fields! { folkmoot_api::charter::Refer: house, mode, window, min_height_delta }
functions! { folkmoot_api::charter::Refer: keeps(_, _), strengthen(_, _) }
fields! { folkmoot_api::charter::RequiredDocument: kind, sha256 }
fields! { folkmoot_api::charter::Role: name, duties, commitment, term, places, filling, apprentice, allowance }
fields! { folkmoot_api::charter::Round: rule, period, early_finish, revoting, resolving }
functions! { folkmoot_api::charter::Round: longest(_, _), new(_, _) }
variants! { folkmoot_api::charter::Stage: Decide(_), Delay { duration }, Refer(_) }
fields! { folkmoot_api::charter::UpstreamPolicy: round, translation }
fields! { folkmoot_api::charter::Weighting: basis, cap }
functions! { folkmoot_api::document: check_hash(_) }
fields! { folkmoot_api::document::Answer: requirement, agreement }
functions! { folkmoot_api::document::DocumentKind: key(_), check(_), of_key(_) }
variants! { folkmoot_api::document::DocumentKind: Purpose, Requirements, CellState, Other(_) }
fields! { folkmoot_api::document::DocumentSpec: kind, title, uri, sha256, answers }
functions! { folkmoot_api::document::DocumentSpec: check(_) }
functions! { folkmoot_api::error: whose(_) }
variants! { folkmoot_api::error::BallotError: NotInElectorate { seat, proposal }, AlreadyVoted { seat, proposal }, Reason { limit, bytes },
Choice { choice, known }, NoReason, NoObjection { seat, proposal }, WhileResolving { seat, choice }, Batch { limit, found },
Expired { expires, now }, Revision { seat, revision, next }, Unsigned { what }, Signatures { seat, needed, found, what },
SignedTwice { wallet, what }, NotItsWallet { wallet, what }, Proof { wallet, why } }
variants! { folkmoot_api::error::DelegationError: NotAllowed, Delegate { seat, of, why }, Procedure { name }, Until { now, limit, until },
NoVote { seat }, Full { seat, limit }, Nobody { seat } }
variants! { folkmoot_api::error::DocumentError: Length { what, limit, bytes }, Text(_), Hash { bytes }, TooManyAnswers { limit, found },
AnswersNothing { kind }, Unknown { kind, version }, Owner { kind, owner, parties } }
variants! { folkmoot_api::error::FoundingError: NotFounded { name }, AlreadyFounded { name }, Unsealed { admin },
Over { name, sunset, now }, Length { what, limit, bytes }, TooManySeats { limit, found }, Migration { stored, code } }
variants! { folkmoot_api::error::HouseError: ResponseTime { limit, response_time }, StillSits { seats }, Unguarded { proposal, house },
NotReached { proposal, house }, NotReferred { proposal, status }, Referred { proposal, until, now }, WindowOver { group, proposal },
NoNotice { group, proposal }, Ratified { group, proposal }, VetoOpen { veto, proposal }, NoVeto { proposal },
NotFailed { proposal, status }, VetoStands { proposal }, Text { limit, bytes }, AlreadyRaised { seat, proposal },
TooManyConcerns { limit }, NoConcern { seat, proposal } }
variants! { folkmoot_api::error::LinkError: NotAContract { address }, Code { address, checksum }, Unsealed { address, admin }, Itself,
OwnHouse, Exists { group }, None { group }, Decided { group, proposal }, Offered { group }, NothingToEnd { group },
Uncarried { mirror }, Figures { group, what, theirs, ours }, LeadTime { lead_time, needed }, LeadTimeBound { limit, lead_time },
Origin { origin, since, now }, Depth { limit, depth }, Deadline { mirror, joint }, Answer { group } }
variants! { folkmoot_api::error::OrderError: Batch { limit, found }, NotAnAct, Expired { expires, now }, TooLong { latest, expires },
OtherSeat { seat, signers }, Carried { seat, number }, NoContent { proposal }, OtherVersion { proposal, version }, UnaskedContent }
variants! { folkmoot_api::error::PartyError: Count { limit, found }, Twice { seat }, NoParty { seat }, Acts, Rescind { proposal, parties } }
variants! { folkmoot_api::error::PermissionError: NotAMember { sender }, NotCore { seat, standing }, NotLinked { seat },
NeedsSignatures { seat, needed }, GroupSeat { seat }, NotRepresentative { seat }, NotFounder { founder, sender }, NotItself { sender },
NotProposer { proposer, seat }, NotOutsideProposer { sender }, MayNotPropose { seat, procedure, only }, Deposit { deposit, sent },
NotInRole { seat, role }, UnaskedCoins { coins }, NoCoins { message } }
variants! { folkmoot_api::error::ProposalError: Unknown { proposal }, EmptyElectorate { height }, EmptyOffice { office, height },
NoDeposit { proposal }, DepositHeld { proposal, status }, NotOpen { proposal, status }, NotExecutable { proposal, status },
Resting { proposal, until, now }, Undecided { proposal, until, now }, NotResolving { proposal, status },
LastVersion { proposal, limit }, OtherParties { proposal }, OtherProcedure { old, new }, OtherCycle { proposal, denom },
Decided { proposal, outcome }, NeverDecided { proposal, status }, Mirror { proposal }, NotAMirror { proposal },
TooLong { what, limit, bytes }, NoTitle, Hash { bytes }, AskingOver { until, now }, NobodyToAsk { proposal },
TooManyInACall { what, limit, found }, NotAbsent { seat, why }, Std(_) }
variants! { folkmoot_api::error::Refusal: Action(_), Ballot(_), Canonical(_), Charter(_), Delegation(_), Document(_), Founding(_), House(_),
Link(_), Order(_), Party(_), Permission(_), Proposal(_), Role(_), Seat(_), Std(_), Subgroup(_), Tally(_), Text(_), Treasury(_),
Upstream(_), Wallet(_), Winding(_) }
variants! { folkmoot_api::error::RoleError: Unknown { role }, Full { role, places }, Filling { role, filling, wanted },
Apprentices { role, limit }, NotHeld { seat, office }, GroupSeat { seat }, Nominated { role, seat, from, now },
TooManyNominations { role, limit }, NotNominated { role, seat }, WindowOver { until, now }, WindowOpen { until, now },
Objected { role, seat, by }, Reason { limit, bytes }, NobodyInTurn { role }, NoAllowance { role },
Allowance { role, left, until, amount }, CoreLimit { limit, count } }
variants! { folkmoot_api::error::SeatError: Unknown { seat }, Gone { seat }, Taken { holder, seat }, GroupAccount { account },
NotAGroup { seat }, Weight { limit, weight }, TotalWeight, TooMany { limit, what }, TooManyToWeigh { limit, seats },
Change { seat, why }, NotItsWallet { wallet, seat }, NotOffered { seat, wallet }, LastWallet { seat, needed, left }, Std(_) }
variants! { folkmoot_api::error::SubgroupError: NoSeat { name } }
variants! { folkmoot_api::error::TreasuryError: TooLittle { fund, there, asked, denom }, TooMuch { amount, denom }, Zero { denom },
TooManyDenoms { limit }, CycleRuns { cycle, denom, ends_at }, CycleEnded { cycle, denom, ends_at }, NoCycle { cycle, denom },
CycleEnd { now, latest, ends_at }, NoPledges { denom }, NothingToSettle { seat, denom }, NoClaim { claimant, denom }, NoPayOut { seat },
PaysItself, NoNotice { seat }, Reserved { reserved, balance, denom }, Books { denom }, Std(_) }
variants! { folkmoot_api::error::WindingError: Alive { seats, sunset }, Waits { seats, until }, Undone { proposal },
TooMany { limit, found }, NothingLeft }
functions! { folkmoot_api::events: coin_list(_) }
names! { folkmoot_api::events: Names, Listed }
variants! { folkmoot_api::events::About: Proposal(_), Seat(_), Neighbour }
functions! { folkmoot_api::events::Attention: as_str(_) }
variants! { folkmoot_api::events::Attention: ExecutionFailed, AskFailed, VoteLost, WalletDropping, PayOutChanging, FarewellFailed,
WeightRising, NoticeUnanswered, NoticeRefused, SeatGone }
variants! { folkmoot_api::events::Event: GroupFounded { name, seats }, SeatAdmitted { seat, name }, SeatChanged { seat, weight },
HolderParted { seat, former }, SeatLeft { seat, removed }, RepresentativeAppointed { seat }, RepresentativeReleased { seat },
CharterAmended { version }, GroupsLinked { group }, LinkEnded { group }, ProposalOpened { proposal, seat, deadline, content_hash },
OpeningWarned { proposal, action, warning, reason }, MirrorOpened { mirror, group, proposal, deadline }, SeatAsked { proposal, seat },
BallotCast { proposal, seat, choice, revision }, BallotsCarried { proposal, delegate, count }, DelegationChanged { seat, to, until },
BallotRefused { proposal, index, reason }, OrderCarried { seat, number }, OrderRefused { index, seat, number, reason },
AbsentCounted { proposal, seat }, SignalCounted { proposal, seat, ballot, by_group_account },
ProposalDecided { proposal, outcome, by_group_account }, ResolvingBegan { proposal, until },
ObjectionRaised { proposal, version, seat }, ObjectionEnded { proposal, version, seat, resolution },
ProposalAmended { proposal, version, deadline, content_hash }, MirrorSuperseded { mirror }, ProposalWithdrawn { proposal },
ProposalRescinded { proposal }, RolledUp { mirror, group, proposal, ballot, verdict, by_group_account },
ProposalExecuted { proposal, by_group_account }, ContributionReceived { from, coins }, CoinsPaid { to, coins },
DocumentAdopted { kind, version, sha256, proposal }, SubgroupFounded { group, name, proposal }, WalletOffered { seat, wallet },
WalletAdded { seat, wallet }, WalletDropped { seat, wallet }, WalletKept { seat, wallet }, AttentionNeeded { what, subject, reason } }
variants! { folkmoot_api::events::HouseEvent: ProposalReferred { proposal, house, answer }, HouseSpoke { proposal, house, says },
NoticeTaken { group, proposal, mode, until }, ConcernRaised { group, proposal, seat, extended },
ConcernWithdrawn { group, proposal, seat }, ConcernAnswered { group, proposal, seat }, VetoDelivered { group, proposal, ground },
VetoFailed { group, proposal, veto } }
variants! { folkmoot_api::events::RoleEvent: RoleFilled { role, seat, until }, RoleEnded { role, seat }, ApprenticeAppointed { role, seat },
SeatNominated { role, seat, by, until }, NominationStopped { role, seat, by, reason }, TurnPassed { role, seat },
AllowanceSpent { role, seat, to, coins, reason }, DepositTaken { proposal, from, coins }, DepositReturned { proposal, to, coins } }
variants! { folkmoot_api::events::TreasuryEvent: StakeReceived { seat, coins }, StakeReturned { seat, to, coins },
StakePledged { seat, cycle, amount }, CycleOpened { cycle, pool, ends_at }, ShareSettled { seat, amount },
ClaimPaid { claimant, to, amount }, CommonFundBequeathed { claimant, coins }, PayOutAnnounced { seat, address, from },
PayOutKept { seat } }
names! { folkmoot_api::json: parse, binary, Json }
names! { folkmoot_api::limits: MAX_NAME, MAX_TITLE, MAX_TEXT, MAX_URI, MAX_REASON, MAX_ACTIONS, MAX_ACTION_BYTES, MAX_COINS, MAX_WALLETS,
MAX_SEATS_A_MESSAGE, MAX_WEIGHT, MAX_PROCEDURES, MAX_STAGES, MAX_GROUP_ACCOUNTS, MAX_TRUSTED_CODE, MAX_UPLINKS, MAX_HOUSES,
MAX_REVIEWED, MAX_OPEN_NOTICES, MAX_BARRED, MAX_CONCERN, MAX_CONCERNS, MAX_GROUP_SEATS, MAX_ASKED_A_CALL, MAX_BATCH, MAX_VERSIONS,
MAX_REPRESENTATIVES, MAX_PARTIES, MAX_ANSWERS, MAX_CONDITIONS, MAX_NOTE, MAX_DENOMS, MAX_ROLES, MAX_PLACES, MAX_DUTIES, MAX_COMMITMENT,
MAX_NOMINATIONS, MAX_TURNS_A_CALL, MAX_DELEGATORS, MAX_REMEMBERED_DELEGATORS, MAX_DEPTH, MAX_REWEIGHED_SEATS, MAX_PERIOD_SECONDS,
MAX_HEIGHT_DELTA, MAX_SUNSET_SECONDS, MAX_KINDS, MAX_DENOM, MAX_STAKED_DENOMS, MAX_DENOMS_BY_OTHERS, MAX_CYCLE_SECONDS,
MAX_WAIT_SECONDS, DEFAULT_PAGE, MAX_PAGE, NEIGHBOUR_GAS, MAX_ANSWER, MAX_FAILURE }
names! { folkmoot_api::msg: MigrateMsg, NoDetails }
fields! { folkmoot_api::msg::AdmissionView: group, met, conditions, note }
fields! { folkmoot_api::msg::AllowanceLeft: left, until }
fields! { folkmoot_api::msg::AllowanceSpendView: number, seat, to, amount, reason, at }
fields! { folkmoot_api::msg::AnnouncedWeight: weight, from }
functions! { folkmoot_api::msg::AskState: may_be_asked(_) }
variants! { folkmoot_api::msg::AskState: Waiting {  }, Asked { at }, Failed { reason }, NotAsked { reason } }
fields! { folkmoot_api::msg::AskView: seat, group, state }
functions! { folkmoot_api::msg::Awaited: payload(_) }
variants! { folkmoot_api::msg::Awaited: Execution { proposal }, Payment { proposal, coin }, Ask { proposal, seat, fallback }, RollUp(_),
ProposedUpstream { group }, JoinAnswer { group }, AdmitAnswer { seat }, HouseAnswer { group, side },
Notice { proposal, review, asleep, by }, Order { index, seat, number }, DroppedNotice {  }, Farewell { group, side } }
variants! { folkmoot_api::msg::BallotResult: Cast { seat }, Refused { reason } }
fields! { folkmoot_api::msg::BallotView: seat, cast, reason, weight, by, at, revision, lapsed }
fields! { folkmoot_api::msg::CarriedSeat: seat, weight, choice }
fields! { folkmoot_api::msg::CarriedVote: mirror, group, proposal, ballot, by_group_account }
functions! { folkmoot_api::msg::Cast: counted(_, _), heard(_) }
variants! { folkmoot_api::msg::Cast: Choice(_), Upstream { ballot, mirror, by_group_account }, Absent {  }, Carried { choice, delegate } }
fields! { folkmoot_api::msg::CharterView: version, since_height, charter }
fields! { folkmoot_api::msg::ClaimKey: claimant, denom }
fields! { folkmoot_api::msg::ClaimView: claimant, amount, pay_to }
variants! { folkmoot_api::msg::Claimant: Seat(_), Address(_) }
fields! { folkmoot_api::msg::CommittedView: cycle, pledge, share, ends_at }
fields! { folkmoot_api::msg::ConcernView: seat, text, at, answer, withdrawn }
variants! { folkmoot_api::msg::Condition: TrustedCode {  }, Document { kind, sha256 }, LeadTime { max } }
fields! { folkmoot_api::msg::ConditionView: condition, met, found }
fields! { folkmoot_api::msg::ConsentView: phase, may_resolve }
fields! { folkmoot_api::msg::ContentView: text, actions }
functions! { folkmoot_api::msg::ContentView: veto(_) }
fields! { folkmoot_api::msg::CycleView: cycle, opened_at, ends_at, ended, pledges, pool, unsettled }
fields! { folkmoot_api::msg::DelegationView: seat, to, procedures, until }
fields! { folkmoot_api::msg::DocumentView: kind, version, title, uri, sha256, answers, proposal, at, height, parties }
fields! { folkmoot_api::msg::DroppingWallet: wallet, from }
functions! { folkmoot_api::msg::ExecuteMsg: ordered(_) }
variants! { folkmoot_api::msg::ExecuteMsg: AddSeats { seats }, Found {  }, Propose { proposal }, Withdraw { proposal },
Amend { proposal, spec }, ResolveObjection { proposal, resolution }, Vote { proposal, choice, reason },
CastBallots { proposal, ballots }, CarryOrders { orders }, PerformOrder { order }, FanOut { proposal, seats }, OpenMirror(_),
RollUp { mirror }, CountSignal(_), CountAbsent { proposal, seats }, MoveOn { proposal }, Execute { proposal },
PerformActions { proposal }, ProposeUpstream { group, proposal }, AmendUpstream { group, proposal, spec },
WithdrawUpstream { group, proposal }, Contribute {  }, Stake {  }, StakeFor { seat }, TakeStake { amount }, Pledge { amount },
Settle { seat, denom }, PayClaim { claimant, denom }, NamePayOut { address }, KeepPayOut {  }, CheckFunds { denoms }, WindUp { denoms },
TakeBack { group, amount }, Leave {  }, RefreshWeight { seat }, AddWallet { wallet }, ConfirmWallet { seat }, DropWallet { wallet },
KeepWallet { wallet }, Link(_), ReturnDeposit { proposal }, Nominate { role, seat }, ObjectNomination { role, seat, reason },
Acclaim { role, seat }, Rotate { role }, Resign { role }, Delegate { to, procedures, until },
SpendAllowance { role, to, amount, reason }, Unlink { sender }, Refer { proposal }, TakeNotice(_), DropNotice { proposal },
HearHouse { proposal, says }, RaiseConcern { group, proposal, text }, WithdrawConcern { group, proposal },
TakeAnswer { proposal, seat, text }, ReportVeto { proposal }, LetGo { group } }
fields! { folkmoot_api::msg::GroupView: name, address, chain_id, founder, founded_at, sealed, charter_version, electorate, group_electorate,
core_seats, max_lead_time, lead_time, proposals, contract }
fields! { folkmoot_api::msg::Handshake: sender, period, members }
variants! { folkmoot_api::msg::HandshakeAnswer: Linked { members }, Waiting {  } }
functions! { folkmoot_api::msg::Hindrance: as_str(_) }
variants! { folkmoot_api::msg::Hindrance: TooLittle, Cycle, Full, Link, Contract, Rules }
functions! { folkmoot_api::msg::HouseSays: as_str(_) }
variants! { folkmoot_api::msg::HouseSays: Extend {  }, Hold { until }, Release {  }, Veto { ground }, Ratification(_) }
fields! { folkmoot_api::msg::HouseView: group, response_time, state, since_height }
fields! { folkmoot_api::msg::InstantiateMsg: name, charter, seats, founded }
variants! { folkmoot_api::msg::LinkSide: Above, Below, House, Reviewed }
variants! { folkmoot_api::msg::LinkState: Offered, Linked }
fields! { folkmoot_api::msg::MemberPage: start_after, limit }
fields! { folkmoot_api::msg::MirrorSpec: proposal, version, title, content_hash, deadline, origin_height, depth, fallback }
fields! { folkmoot_api::msg::NominationObjection: seat, reason }
fields! { folkmoot_api::msg::NominationView: seat, by, at, until, lapses, objection }
variants! { folkmoot_api::msg::NoticeAnswer: Taken {  }, Refused { why } }
fields! { folkmoot_api::msg::NoticeSpec: proposal, version, title, content_hash, mode, until, min_height_delta }
fields! { folkmoot_api::msg::NoticeView: group, proposal, version, title, content_hash, mode, taken, ends, runs, extended, concerns, mirror,
veto, closed }
functions! { folkmoot_api::msg::NoticeView: is_held_by(_, _) }
fields! { folkmoot_api::msg::ObjectionRef: version, seat }
variants! { folkmoot_api::msg::ObjectionState: Raised, Withdrawn, Integrated, NotUpheld, Lapsed }
fields! { folkmoot_api::msg::ObjectionView: version, seat, reason, mirror, raised_at, state, ended_at }
fields! { folkmoot_api::msg::OrderPlace: chain, group, group_name, subject }
fields! { folkmoot_api::msg::Ordered: words, subject }
functions! { folkmoot_api::msg::Origin: is_mirror(_) }
variants! { folkmoot_api::msg::Origin: Own { seat }, Mirror { group, proposal, version, deadline, depth, fallback },
Review { group, proposal, version, deadline }, Outside { proposer } }
fields! { folkmoot_api::msg::PayOutView: address, next, from }
fields! { folkmoot_api::msg::ProposalSpec: title, text, actions, parties }
fields! { folkmoot_api::msg::ProposalView: proposal, title, version, content_hash, origin, procedure, rule, translation, early_finish,
revoting, electorate_kind, opened_at, opened_height, deadline, delay, stages, execution_window, ask_until, status, outcome, electorate,
group_electorate, asked, tally, roll_up, by_group_account, failure, parties, ballot_options, consent, concerned, rounds, facts }
functions! { folkmoot_api::msg::ProposalView: at(_, _), is_untold(_) }
variants! { folkmoot_api::msg::QueryMsg: Group {  }, Charter { version }, Seat { seat }, Seats { start_after, limit }, SeatOf { holder },
Uplinks { start_after, limit }, Representatives {  }, Roles {  }, AllowanceSpends { role, start_after, limit },
Delegations { start_after, limit }, ProposalView { proposal }, Proposals { start_after, limit, newest_first }, Content { proposal },
Versions { proposal }, Objections { proposal, start_after, limit }, Ballot { proposal, seat }, Ballots { proposal, start_after, limit },
Weight { proposal, seat }, Asks { proposal, start_after, limit }, MirrorOf { group, proposal }, Receipt { proposal }, Houses {  },
Reviewed { start_after, limit }, Notice { group, proposal }, Notices { group, start_after, limit },
Concerns { group, proposal, start_after, limit }, Treasury {  }, Sums { start_after, limit }, Gifts { start_after, limit },
Stakes { seat }, Cycles { denom, start_after, limit }, Claims { start_after, limit }, PayOut { seat }, Documents { start_after, limit },
Document { kind, version }, DocumentVersions { kind, start_after, limit }, Subgroups { start_after, limit }, Admission { group },
Admin(_), TotalWeight { at_height }, ListMembers(_), Member { addr, at_height }, Hooks(_), Threshold(_), Proposal { proposal_id },
ListProposals { start_after, limit }, ReverseProposals { start_before, limit }, Vote { proposal_id, voter },
ListVotes { proposal_id, start_after, limit }, Voter { address }, ListVoters(_) }
fields! { folkmoot_api::msg::Receipt: chain_id, group, proposal, version, content_hash, tally, electorate, outcome, decided_at, height,
by_group_account, parties }
functions! { folkmoot_api::msg::Resolution: as_str(_) }
variants! { folkmoot_api::msg::Resolution: Withdrawn, Integrated }
fields! { folkmoot_api::msg::RoleHolder: seat, since, until }
fields! { folkmoot_api::msg::RoleView: role, holders, vacancies, apprentices, next, nominations, allowance }
fields! { folkmoot_api::msg::RollUpView: ballot, verdict, at, height, by_group_account }
fields! { folkmoot_api::msg::SeatSpec: name, holder, standing, weight }
functions! { folkmoot_api::msg::SeatSpec: brings(_, _) }
fields! { folkmoot_api::msg::SeatView: seat, name, holder, standing, weight, since, revision, link, announced_weight, dropping, left_at,
offered }
fields! { folkmoot_api::msg::SignalAnswer: verdict }
fields! { folkmoot_api::msg::SignalSpec: proposal, version, fallback, mirror, ballot, by_group_account }
fields! { folkmoot_api::msg::SignedBallot: choice, reason, revision, expires, signatures }
fields! { folkmoot_api::msg::SignedOrder: seat, act, content_hash, number, expires, signatures }
functions! { folkmoot_api::msg::SignedOrder: act_json(_), fields(_, _, _) }
fields! { folkmoot_api::msg::StageView: stage, begun, until, review }
fields! { folkmoot_api::msg::StakeView: denom, free, pledged, committed }
functions! { folkmoot_api::msg::Standing: is_core(_), as_str(_) }
variants! { folkmoot_api::msg::Standing: Core, Contributor, Observer }
fields! { folkmoot_api::msg::SubgroupSpec: name, charter, seats, funds }
fields! { folkmoot_api::msg::SubgroupView: number, group, name, proposal, at, height }
variants! { folkmoot_api::msg::Subject: None, New(_), Proposal(_), Notice(_, _), Above(_, _) }
variants! { folkmoot_api::msg::Text: None, Stored(_), Carried(_), Linked { uri, sha256 } }
variants! { folkmoot_api::msg::TextView: None {  }, Stored { text }, Carried { sha256 }, Linked { uri, sha256 } }
fields! { folkmoot_api::msg::TreasurySum: balance, common_fund, free_stakes, pools, claims, deposits, pledged, last_cycle, given, paid }
fields! { folkmoot_api::msg::TreasuryView: sums, more }
fields! { folkmoot_api::msg::UplinkView: group, lead_time, state, since_height }
functions! { folkmoot_api::msg::Verdict: as_str(_) }
variants! { folkmoot_api::msg::Verdict: Counted, Late, Superseded, Moot }
fields! { folkmoot_api::msg::VersionView: version, title, content_hash, opened_at, deadline, yes, abstain, stand_aside, block, not_cast }
fields! { folkmoot_api::msg::WalletSignature: wallet, signature }
fields! { folkmoot_api::msg::Warning: action, what, reason }
fields! { folkmoot_api::msg::WeightView: weight, carries }
variants! { folkmoot_api::msg::cw3::BankMessage: Send { to_address, amount } }
variants! { folkmoot_api::msg::cw3::Expiration: AtTime(_) }
variants! { folkmoot_api::msg::cw3::Message: Bank(_), Wasm(_) }
fields! { folkmoot_api::msg::cw3::ProposalListResponse: proposals }
fields! { folkmoot_api::msg::cw3::ProposalResponse: id, title, description, msgs, status, expires, threshold, proposer, deposit }
variants! { folkmoot_api::msg::cw3::Status: Open, Rejected, Passed, Executed }
variants! { folkmoot_api::msg::cw3::ThresholdResponse: AbsoluteCount { weight, total_weight },
ThresholdQuorum { threshold, quorum, total_weight } }
fields! { folkmoot_api::msg::cw3::VoteInfo: proposal_id, voter, vote, weight }
fields! { folkmoot_api::msg::cw3::VoteListResponse: votes }
fields! { folkmoot_api::msg::cw3::VoteResponse: vote }
fields! { folkmoot_api::msg::cw3::VoterListResponse: voters }
variants! { folkmoot_api::msg::cw3::WasmMessage: Execute { contract_addr, msg, funds } }
fields! { folkmoot_api::msg::cw4::AdminResponse: admin }
fields! { folkmoot_api::msg::cw4::HooksResponse: hooks }
fields! { folkmoot_api::msg::cw4::Member: addr, weight }
fields! { folkmoot_api::msg::cw4::MemberListResponse: members }
fields! { folkmoot_api::msg::cw4::MemberResponse: weight }
variants! { folkmoot_api::permission::Permission: Anybody, Founder, Itself, Proposer, CoreSeat, VotingSeat, OwnSeat, AnySeat, KeysSeat,
Representative, OtherGroup }
functions! { folkmoot_api::wallet: compact(_), written(_, _), signer(_, _, _) }
functions! { folkmoot_api::wallet::Holder: person(_), checked(_, _), keys(_), is_group(_) }
variants! { folkmoot_api::wallet::Holder: Keys { wallets, signatures }, Group { address, lead_time }, Contract { address } }
functions! { folkmoot_api::wallet::Wallet: key(_), checked(_, _) }
variants! { folkmoot_api::wallet::Wallet: Cosmos(_), Ethereum(_), Passkey(_) }
variants! { folkmoot_api::wallet::WalletError: Malformed { wallet, reason }, NotAnAccount { wallet, bytes }, WalletCount { limit, found },
Twice { wallet }, Signatures { needed, wallets } }
functions! { folkmoot_group::contract: instantiate(_, _, _, _), execute(_, _, _, _), reply(_, _, _), query(_, _, _), migrate(_, _, _) }
names! { folkmoot_group::migrations: CONTRACT_NAME, CONTRACT_VERSION }
functions! { folkmoot_group::permission: admit(_, _, _, _) }
functions! { folkmoot_group::permission::Caller: seat(_, _) }
variants! { folkmoot_group::permission::Caller: Anybody, Seat(_, _) }
functions! { folkmoot_rules: ethereum_account(_), ethereum_address(_), is_low_s(_), canonical(_), share(_, _, _), contribution_weight(_, _),
reached(_, _), stand(_, _, _, _, _), next_revision(_, _), judge(_, _, _, _, _), lead_time(_, _), check_period(_, _, _),
ask_deadline(_, _), outcome(_, _, _), early_outcome(_, _, _), split(_, _), status(_, _, _), course(_, _, _), check_line(_, _),
check_lines(_, _), visible(_, _), translate(_, _, _, _, _), upstream_ballot(_, _, _, _, _), final_early(_, _, _, _, _),
check_proof(_, _, _, _, _) }
names! { folkmoot_rules: canonical_json, Content, content_hash, NumberError, SILENCES, PresetError, UNITS_PER_WEIGHT, ChoiceError }
variants! { folkmoot_rules::AddressError: Malformed, Checksum { checked }, Zero }
variants! { folkmoot_rules::BallotError: PublicKey { length } }
fields! { folkmoot_rules::BallotFields: chain, group, proposal, title, content_hash, choice, reason, revision, expires }
functions! { folkmoot_rules::BallotFields: eip712_digest(_), typed_data(_), text(_, _), canonical(_) }
functions! { folkmoot_rules::BallotOptions: choices(_), knows(_, _), as_str(_), choice_of(_, _) }
variants! { folkmoot_rules::BallotOptions: Vote, Consensus, Circle }
variants! { folkmoot_rules::Base: Cast, Eligible }
variants! { folkmoot_rules::CanonicalError: Integer(_), DuplicateKey(_), Value(_) }
fields! { folkmoot_rules::Carried: weight, seats }
functions! { folkmoot_rules::Carried: is_nothing(_) }
functions! { folkmoot_rules::Choice: as_str(_) }
variants! { folkmoot_rules::Choice: Yes, No, Abstain, StandAside, Block }
fields! { folkmoot_rules::Consent: max_objections, max_stand_asides, quorum, silence, min_yes, min_seats, abstain }
functions! { folkmoot_rules::Consent: passes_over(_, _) }
variants! { folkmoot_rules::Count: Weight, Seats, Both }
fields! { folkmoot_rules::Counted: choice, weight, carried }
functions! { folkmoot_rules::Counted: own(_, _), carried(_, _) }
fields! { folkmoot_rules::Course: status, begun }
functions! { folkmoot_rules::Course: is_untold(_, _), review(_, _) }
fields! { folkmoot_rules::Electorate: weight, seats }
functions! { folkmoot_rules::Electorate: units(_) }
functions! { folkmoot_rules::Ended: is_taken_back(_) }
variants! { folkmoot_rules::Ended: Withdrawn, Superseded, Rescinded, Executed }
fields! { folkmoot_rules::Facts: deadline, later, execution_window, moved, ended, failed_attempts, is_mirror, sunset }
functions! { folkmoot_rules::Fallback: period(_) }
variants! { folkmoot_rules::Fallback: Drop, Rule { rule, period }, Escalate }
variants! { folkmoot_rules::Heard: Nothing, Carried, Counted }
functions! { folkmoot_rules::Height: saturating_add(_, _) }
variants! { folkmoot_rules::HouseWord: Yes { at }, No, Silent, Vetoed, Released { at } }
fields! { folkmoot_rules::Judged: stand, course, facts }
variants! { folkmoot_rules::Later: Delay(_), Refer(_) }
variants! { folkmoot_rules::LeadTimeError: NoBuffer, TooShort { period, max_lead_time, buffer } }
fields! { folkmoot_rules::Measure: yes, no, abstain, not_cast, stand_aside, block }
functions! { folkmoot_rules::Measure: cast(_), present(_), against(_), answered(_) }
fields! { folkmoot_rules::Moment: at, height }
fields! { folkmoot_rules::Moved: at, outcome }
functions! { folkmoot_rules::NotAbsent: as_str(_) }
variants! { folkmoot_rules::NotAbsent: StillASeat, Counted, Unasked, NoVote }
fields! { folkmoot_rules::OrderFields: chain, group, group_name, seat, act, details, subject, content_hash, act_hash, number, expires }
functions! { folkmoot_rules::OrderFields: eip712_digest(_), typed_data(_), text(_) }
functions! { folkmoot_rules::Outcome: as_str(_) }
variants! { folkmoot_rules::Outcome: Undecided, Passed, Rejected, NoQuorum, Blocked }
variants! { folkmoot_rules::Phase: Deciding, Resolving, Fallback }
fields! { folkmoot_rules::Place: weight, has_left, heard, is_unasked }
functions! { folkmoot_rules::Place: absence(_) }
functions! { folkmoot_rules::Preset: rule(_), as_str(_) }
variants! { folkmoot_rules::Preset: Majority, EqualPartners, Supermajority, TwoThirds, DoubleMajority, ThreeQuarters, Consensus,
ConsensusMinusOne, SociocraticCircles }
variants! { folkmoot_rules::QuorumMissed: NotCast, Abstain }
functions! { folkmoot_rules::Ratio: new(_, _), numerator(_), denominator(_), is_one(_), reached_by(_, _, _), exceeded_by(_, _, _) }
variants! { folkmoot_rules::RatioError: Zero { numerator, denominator }, AboveOne { numerator, denominator }, ZeroDenominator { numerator },
DenominatorTooLarge { denominator } }
fields! { folkmoot_rules::Reached: phase, ends, outcome }
fields! { folkmoot_rules::Resolving: period, fallback }
functions! { folkmoot_rules::Resolving: longest(_), check(_, _) }
fields! { folkmoot_rules::Review: mode, window, min_height_delta, ask_within, facts }
functions! { folkmoot_rules::Review: by_notice(_), notice_window(_), window_end(_), held(_, _) }
fields! { folkmoot_rules::ReviewFacts: asked, unanswered, extension, held_until, word, asleep }
functions! { folkmoot_rules::ReviewMode: as_str(_) }
variants! { folkmoot_rules::ReviewMode: Ratify, Optimistic, Escalate }
fields! { folkmoot_rules::Rounds: rule, resolving, electorate, deadline, closed_at, resolved_at, tally, fallback }
functions! { folkmoot_rules::Rule: majority(), majority_of_all(), supermajority(), two_thirds(), double_majority(), three_quarters(),
unanimity(), check(_), ballot_options(_), describe(_), consensus(), consensus_minus_one(), sociocratic_circles() }
variants! { folkmoot_rules::Rule: Threshold(_), Consent(_) }
variants! { folkmoot_rules::RuleError: StrictAll { threshold }, NeedsResolving { blocks }, NothingToResolve, FallbackByConsent }
functions! { folkmoot_rules::Seconds: minutes(_), hours(_), days(_), is_zero(_), checked_add(_, _), saturating_add(_, _),
saturating_sub(_, _), after(_, _) }
fields! { folkmoot_rules::Shares: yes, no, abstain, not_cast, of }
functions! { folkmoot_rules::Shares: check(_), stands_with(_), of_tally(_, _) }
variants! { folkmoot_rules::SharesError: OfNothing, TooLarge { of }, Sum { of } }
functions! { folkmoot_rules::Signal: as_str(_) }
variants! { folkmoot_rules::Signal: Yes, No, Abstain, NotCast }
variants! { folkmoot_rules::Silence: AllMustAnswer, Lazy, MinBallots(_) }
fields! { folkmoot_rules::SplitUnits: yes, no, abstain, not_cast }
fields! { folkmoot_rules::Stand: phase, ends, rule, tally, at_end, outcome, ripe, may_resolve }
functions! { folkmoot_rules::Stand: shown(_, _) }
functions! { folkmoot_rules::Status: as_str(_), is_final(_) }
variants! { folkmoot_rules::Status: Open, Resolving { until }, Delayed { until }, Referred { until }, Passed, Executed, ExecutionFailed,
Expired, Rejected, NoQuorum, Blocked, Vetoed, Lapsed, Withdrawn, Superseded, Rescinded }
fields! { folkmoot_rules::Tally: weight, seats, proposer_yes, concerned_objections, carried }
functions! { folkmoot_rules::Tally: cast(_, _, _, _), add_ballot(_, _, _), add_upstream_on(_, _, _, _, _), add_upstream(_, _, _),
add_absent(_, _, _), add_unasked(_, _, _), silent(_, _), has_all(_, _) }
variants! { folkmoot_rules::TallyError: Overflow { part, amount }, NotCounted { part, amount, counted }, Shares(_) }
fields! { folkmoot_rules::TextError: what, fault }
variants! { folkmoot_rules::TextFault: Blank, Edge, Unseen { sign, place } }
variants! { folkmoot_rules::TextRef: Text(_), Sha256(_) }
fields! { folkmoot_rules::Threshold: quorum, threshold, strict, base, count }
variants! { folkmoot_rules::ThresholdMissed: Abstain, No }
variants! { folkmoot_rules::Translation: Signal { threshold_missed, no_quorum }, Split {  } }
functions! { folkmoot_rules::UpstreamBallot: split(_, _), signal(_), shares(_), stands_with(_), choice_on(_, _) }
variants! { folkmoot_rules::UpstreamBallot: Signal(_), Split(_), SplitAs { word, shares } }
variants! { folkmoot_rules::UpstreamError: Undecided }
fields! { folkmoot_rules::Voter: is_proposer, is_concerned }
functions! { folkmoot_rules::wallet_formats: check_passkey(_, _, _, _, _, _), eip191_digest(_), text_proof(_), adr036_proof(_, _),
passkey_proof(_, _, _), escaped(_) }
names! { folkmoot_rules::wallet_formats: ORDER_TYPE, MAX_DETAILS, MAX_PROOF, PASSKEY_FLAGS }
functions! { folkmoot_wire: quote(_, _) }
names! { folkmoot_wire: Names, Version, Decode, Encode, DecodeError, from_json, from_record, to_json, to_record }
functions! { folkmoot_wire::Sink: is_for_people(_), boolean(_, _), byte(_, _), unsigned(_, _), wide(_, _), text(_, _), bytes(_, _),
nothing(_), none(_), some(_), items(_, _), end_items(_, _), tuple(_), end_tuple(_), fields(_, _), leaves_out(_, _), end_fields(_),
unit(_, _, _), variant(_, _, _), end_variant(_) }
functions! { folkmoot_wire::Source: refuse(_, _), is_refused(_), is_for_people(_), is_there(_, _), boolean(_), byte(_), unsigned(_),
up_to(_, _), wide(_), text(_), bytes(_), nothing(_), some(_), items(_), tuple(_, _), fields(_, _), variant(_, _) }
functions! { folkmoot_wire::Tree: parse(_) }
variants! { folkmoot_wire::Tree: Null, Bool(_), Unsigned(_), Negative(_), Text(_), List(_), Object(_) }
