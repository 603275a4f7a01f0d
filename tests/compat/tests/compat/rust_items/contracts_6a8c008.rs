//! The items that release 6a8c008 added to the contracts' crates.

variants! { folkmoot_api::action::Action: RecoverSeat { seat, wallet }, SettleRecovery { seat, wallet }, Invite(_), CancelInvitations {
batch }, AdoptBylaws(_), AppointTellers(_), Elect(_) }
variants! { folkmoot_api::ballot_box::BallotContent: Open(_), Secret(_) }
fields! { folkmoot_api::ballot_box::BoxBallot: seat, cast_by, revision, height, content }
variants! { folkmoot_api::ballot_box::BoxQuery: Vote { group, proposal }, Ballots { group, proposal, start_after, limit }, Winners { group,
proposal }, Ceremony { group, proposal } }
fields! { folkmoot_api::ballot_box::Candidate: seat, nominated_by, statement }
fields! { folkmoot_api::ballot_box::CeremonyView: tellers, steps }
functions! { folkmoot_api::ballot_box::CeremonyView: next_step(_), data_of(_, _) }
fields! { folkmoot_api::ballot_box::ElectionResult: elected, tied, leaving, staying, support }
fields! { folkmoot_api::ballot_box::TellerShare: teller, share }
variants! { folkmoot_api::ballot_box::VoteStage: Notice, Voting, Counting, Counted, TooFewBallots, NotCounted }
fields! { folkmoot_api::ballot_box::VoteView: formalities, stage, voters, turnout, candidates, demands, question, shares, totals }
variants! { folkmoot_api::ballot_box::Answer: Accepted, Refused(_), KeyReady, SecrecyDemanded, Counted(_, _, _) }
variants! { folkmoot_api::ballot_box::BoxMsg: ForwardRequests(_) }
fields! { folkmoot_api::ballot_box::Forwarded: proposal, sender, request, order }
functions! { folkmoot_api::ballot_box::Forwarded: signed_order(_, _) }
fields! { folkmoot_api::ballot_box::OrderSignatures: number, expires, signatures }
variants! { folkmoot_api::ballot_box::Request: Nominate(_), Stand(_), Decline, DemandSecrecy, Vote { seat, revision, candidates },
SecretVote { seat, revision, ballot }, KeyStep { step, data }, Share(_) }
functions! { folkmoot_api::ballot_box::Request: words(_) }
fields! { folkmoot_api::ballot_box::SecretQuestion: chain, group, proposal, content_hash, key, candidates, max_marks, voters, min_ballots,
closes_at }
functions! { folkmoot_api::ballot_box::SecretQuestion: marks(_), id(_) }
functions! { folkmoot_api::ballot_box: ceremony_id(_, _, _, _) }
names! { folkmoot_api::ballot_box: SECRET_BALLOT_EVENT }
fields! { folkmoot_api::books::Entry: amount, reference, reversal }
fields! { folkmoot_api::books::PendingEntry: seat, entry }
functions! { folkmoot_api::books: denom(_), currency(_), is_booked(_) }
names! { folkmoot_api::books: TREASURER_ROLE }
fields! { folkmoot_api::bylaws::Bylaws: ballot_box, notice, notice_for, counting, secret_for, secret_elections, secret_upstream,
secret_on_demand, min_support, max_proxies, recusal }
fields! { folkmoot_api::bylaws::Tellers: seats, threshold }
fields! { folkmoot_api::bylaws::BylawsView: bylaws, tellers, appointed_by, key_ready }
fields! { folkmoot_api::bylaws::Election: role, places, method, outgoing }
variants! { folkmoot_api::bylaws::Method: Approval, UpTo(_), ScottishStv }
fields! { folkmoot_api::bylaws::Formalities: opens_at, closes_at, max_proxies, recused, secret, ballot_box, tellers, counting,
secret_on_demand, election, min_support, runoff_of }
functions! { folkmoot_api::bylaws::Formalities: uses_box(_) }
names! { folkmoot_api::charter: GUARDIAN_ROLE }
names! { folkmoot_api::client: GroupClient }
variants! { folkmoot_api::error::BooksError: Denom { denom }, NotCoins { denom }, Full { limit }, NotPending, OwnEntry }
variants! { folkmoot_api::error::BylawsError: Range { what, min, max, found }, ListedTwice, Missing, BoxHasAdmin, ElectionAlone, Unequal,
NoSecrecy(_), Amendment, UsesBox, NotInBox, InOffice, VotingStarted, Refused(_) }
variants! { folkmoot_api::error::InvitationError: Count { limit, found }, Hash { found }, Founders { latest }, NotAppointed, Unknown { batch
}, NotInviter { batch, inviter }, Expired { until }, NotIssued, Signature, Used { seat }, Waiting { claimed, count, until } }
variants! { folkmoot_api::error::OrderError: Cancelled { seat, number } }
variants! { folkmoot_api::error::RecoveryError: GuardianCount { limit, found }, Guardian { seat }, NoPlanChange { seat }, NotGuardian { by,
seat }, NotCode { key, seat }, NotAnnounced { seat }, NotNewWallet { key, seat }, TooEarly { from, now }, Contested { seat }, Upheld { seat
}, NotContested { seat }, NotEndorsed { seat, wallet }, OtherHolder { seat }, Frozen { seat }, Dropping { key }, StakeLeaves { seat, coins,
address }, StakeLocked { seat, coins } }
variants! { folkmoot_api::error::Refusal: Recovery(_), Invitation(_), Books(_), Bylaws(_) }
names! { folkmoot_api::error: ContractError }
variants! { folkmoot_api::events::BooksEvent: EntryRecorded { seat, amount, reference, reversal }, EntryConfirmed { seat, amount, reference,
reversal }, EntryDiscarded { seat, reference } }
variants! { folkmoot_api::events::BylawsEvent: BylawsChanged { what }, BallotBoxUsed { proposal, seat } }
variants! { folkmoot_api::events::InvitationEvent: InvitationsApproved { batch, count, seat }, InvitationsIssued { batch, root },
InvitationsCancelled { batch }, InvitationClaimed { batch, index, seat } }
variants! { folkmoot_api::events::RecoveryEvent: RecoveryPlanAnnounced { seat, from }, RecoveryPlanKept { seat }, RecoveryApproved { seat,
by, wallet }, RecoveryAnnounced { seat, wallet, initiator, from }, RecoveryContested { seat }, RecoveryUpheld { seat, wallet },
RecoveryEnded { seat }, SeatRecovered { seat, wallet } }
variants! { folkmoot_api::events::Event: OrderCancelled { seat, number } }
variants! { folkmoot_api::events::Attention: WalletOffered, RecoveryPlanChanging, SeatRecovering }
fields! { folkmoot_api::invitation::BatchSpec: count, inviter, voting, list }
fields! { folkmoot_api::invitation::Batch: batch, spec, officer, until, wait_until, root, issuer, revision, claimed }
functions! { folkmoot_api::invitation::Batch: waits_until(_, _) }
fields! { folkmoot_api::invitation::Invitation: index, expires, standing, key, name }
functions! { folkmoot_api::invitation::Invitation: leaf(_) }
fields! { folkmoot_api::invitation::InvitationClaim: batch, invitation, proof, wallet, signature }
functions! { folkmoot_api::invitation::InvitationClaim: root(_) }
functions! { folkmoot_api::invitation::Tree: new(_), root(_), proof(_, _) }
functions! { folkmoot_api::invitation: claim_text(_, _, _, _, _) }
names! { folkmoot_api::invitation: MEMBERSHIP_ROLE }
names! { folkmoot_api::limits: MIN_RECOVERY_NOTICE_SECONDS, ALL_OTHERS_NOTICE_SECONDS, OFFER_SECONDS, MAX_GUARDIANS, MAX_INVITATIONS,
BATCH_SECONDS, MAX_PENDING_ENTRIES, MIN_SECRET_BALLOTS, MAX_TELLERS, MAX_CANDIDATES, MAX_STATEMENT, MAX_STV_VOTERS }
variants! { folkmoot_api::msg::ExecuteMsg: SetRecoveryPlan { plan }, KeepRecoveryPlan {}, ApproveRecovery { seat, wallet }, RecoverWithCode
{ seat, wallet }, ContestRecovery {}, CompleteRecovery { seat }, CancelOrder { number, expires }, RetryOrder { index, order },
InviteFounders { invitations, wait_until }, Invite(_), IssueInvitations { batch, revision, root }, ClaimInvitation(_), RecordEntry(_),
ConfirmEntry(_), DiscardEntry(_), SetBylaws(_), BallotBox { proposal, request } }
functions! { folkmoot_api::msg::ExecuteMsg: outside_signer_for(_), pays(_), payments(_) }
variants! { folkmoot_api::msg::QueryMsg: SeatVotes { proposal, seats }, Keys { start_after, limit }, Invitations { start_after, limit },
PendingEntries {}, Bylaws {}, Formalities { proposal } }
fields! { folkmoot_api::msg::Approval: seat, signer, wallet, until }
variants! { folkmoot_api::msg::Initiator: Decision, CharterGuardians, OwnGuardians, Code, AllOthers }
functions! { folkmoot_api::msg::Initiator: as_str(_), is_own(_) }
fields! { folkmoot_api::msg::KeysView: seat, plan, pending, approvals, recovery }
variants! { folkmoot_api::msg::PendingChange: Offer { wallet, until }, PayOut { address, from }, Plan { plan, from } }
functions! { folkmoot_api::msg::PendingChange: until(_) }
fields! { folkmoot_api::msg::Recovery: wallet, initiator, from, state, contested_by_seat, endorsed }
functions! { folkmoot_api::msg::Recovery: is_contested(_) }
fields! { folkmoot_api::msg::RecoveryPlan: guardians, code }
functions! { folkmoot_api::msg::RecoveryPlan: is_empty(_) }
variants! { folkmoot_api::msg::RecoveryState: Announced, Contested(_), Upheld }
variants! { folkmoot_api::msg::Awaited: PaymentOrder { index, seat, number, expires }, BallotBox(_) }
fields! { folkmoot_api::msg::AwaitedRequest: proposal, seat, index, number, expires }
fields! { folkmoot_api::msg::SeatVoteView: weight, ballot }
variants! { folkmoot_api::msg::Hindrance: Stake }
names! { folkmoot_api::msg: Height, ProposalId, SeatId }
variants! { folkmoot_ballot_box::BoxError: Coins, OtherBox(_), Stage { allowed, now }, NoElection, NoCandidates, TooMany { what, limit,
found }, AlreadyNominated(_), NotACandidate(_), MarkedTwice(_), NoDemand, Repeated(_), Secret, NotSecret, Unsigned, Revision { last, found
}, VotedInPerson(_), NoCeremony(_), NotATeller(_), Step { next, found }, KeyReady, Encryption(_), Count(_), Text(_), Decode(_), Std(_) }
functions! { folkmoot_ballot_box::contract: instantiate(_, _, _, _), execute(_, _, _, _), query(_, _, _) }
names! { folkmoot_ballot_box::contract: CONTRACT_NAME, CONTRACT_VERSION }
variants! { folkmoot_counting::CountError: NoPlaces, TooManyCandidates(_), TooManyVotes(_), UnknownCandidate { ballot, candidate, candidates
}, RepeatedCandidate { ballot, candidate }, InvalidLot { candidates } }
fields! { folkmoot_counting::Winners: elected, tied }
names! { folkmoot_counting: MAX_CANDIDATES, MAX_VOTES }
functions! { folkmoot_counting::approval: count(_, _, _) }
fields! { folkmoot_counting::stv::Ballot: count, ranking }
fields! { folkmoot_counting::stv::Count: quota, rounds, winners }
fields! { folkmoot_counting::stv::Round: step, tie, votes, non_transferable, elected }
functions! { folkmoot_counting::stv::Round: votes_of(_, _) }
variants! { folkmoot_counting::stv::Step: FirstPreferences, Surplus(_), Exclusion(_) }
fields! { folkmoot_counting::stv::Tie: candidates, broken_by }
variants! { folkmoot_counting::stv::TieBreak: EarlierRound(_), Lot, NoEffect }
variants! { folkmoot_counting::stv::Ties: RunOff, Lot(_) }
functions! { folkmoot_counting::stv: count(_, _, _, _) }
names! { folkmoot_counting::stv: SCALE, MAX_TRIAL_ROUNDS }
functions! { folkmoot_encryption::Ceremony: new(_, _, _), check_commitment(_, _), check_dealing(_, _, _, _), check_confirmation(_, _, _, _)
}
functions! { folkmoot_encryption::TellerCode: from_entropy(_), printed(_) }
variants! { folkmoot_encryption::Error: Length { what, expected, actual }, Count { what, expected, actual }, Malformed { what }, MarksLength
{ actual }, MarkLimit { marks, max_marks }, TooManyMarks { max_marks, actual }, MarkProof { mark }, LimitProof { max_marks }, Threshold {
tellers, threshold }, UnknownTeller { teller, tellers }, TransportKey { teller }, CommitmentMismatch { teller }, DealingProof { teller },
BadPart { dealer }, AlteredDealing { teller }, OtherCeremony, ConfirmationProof { teller }, ShareProof { teller }, DuplicateShare { teller
}, TooFewShares { threshold, actual }, WrongTotal { mark, total }, TotalNotFound { mark, max }, CodeLength { expected, actual }, CodeTypo,
WrongCode { teller } }
functions! { folkmoot_encryption::JointKey: from_bytes(_), to_bytes(_), public_key(_), check_share(_, _, _, _) }
functions! { folkmoot_encryption::Marks: zero(_), from_bytes(_), to_bytes(_) }
functions! { folkmoot_encryption::Question: new(_, _, _, _), ballot_len(_), encrypt(_, _, _, _, _), verify(_, _, _, _) }
functions! { folkmoot_encryption::Teller: new(_, _, _), commitment(_) }
names! { folkmoot_encryption: COMMITMENT_LEN, Result, MARK_LEN }
names! { folkmoot_group: ContractError, GroupClient, action, books, client, document, error, events, invitation, json, limits, msg, wallet }
names! { folkmoot_group::contract: CONTRACT_NAME, CONTRACT_VERSION }
names! { folkmoot_group::permission: Permission }
functions! { folkmoot_rules::OrderFields: eip712_digest_with(_, _), typed_data_with(_, _), text_with(_, _) }
variants! { folkmoot_rules::Proof: Typed { rs, v }, Text { rs, v }, Amino { key, rs }, Passkey { rs, authenticator, after_origin } }
functions! { folkmoot_rules::Proof: parse(_, _), is_typed(_) }
variants! { folkmoot_rules::ProofError: Ethereum { bytes }, Cosmos { bytes }, Passkey { limit, bytes }, HighS, DoesNotFit, NotVerified,
ForeignFrame }
variants! { folkmoot_rules::Signer: Cosmos { address, account }, Ethereum(_), Passkey(_) }
functions! { folkmoot_rules: adr036_sign_bytes(_, _) }
names! { folkmoot_rules: ProposalId, SeatId, Curves }
names! { folkmoot_rules::absence: Heard, Place, NotAbsent }
names! { folkmoot_rules::address: AddressError, ethereum_account }
names! { folkmoot_rules::ballot: BallotFields, BallotError, ethereum_address, is_low_s }
names! { folkmoot_rules::consent: Resolving, Fallback }
names! { folkmoot_rules::content: TextRef, Content, content_hash }
names! { folkmoot_rules::cycle: share, contribution_weight }
names! { folkmoot_rules::deciding: Rounds, Phase, Reached, reached, Stand, stand, next_revision }
names! { folkmoot_rules::judging: Judged, judge }
names! { folkmoot_rules::moment: Height, Moment }
names! { folkmoot_rules::numbers: NumberError }
names! { folkmoot_rules::ratio: Ratio, RatioError }
names! { folkmoot_rules::review: SILENCES, ReviewMode, HouseWord, ReviewFacts, Review }
names! { folkmoot_rules::rule: Base, Count, Threshold, Rule, RuleError, Preset, PresetError, Consent, Silence }
names! { folkmoot_rules::shares: Shares, SharesError, SplitUnits, split, UpstreamBallot }
names! { folkmoot_rules::tally: Measure, Voter, Counted, Tally, Carried, TallyError }
names! { folkmoot_rules::text: TextError, TextFault, check_line, check_lines, visible }
names! { folkmoot_rules::time: Seconds }
names! { folkmoot_rules::upstream: ThresholdMissed, QuorumMissed, Translation, UpstreamError, translate, upstream_ballot, final_early }
names! { folkmoot_rules::vocabulary: UNITS_PER_WEIGHT, Choice, ChoiceError, Signal, BallotOptions, Electorate, Outcome }
names! { folkmoot_rules::wallet_formats: OrderFields, PAYMENT_ORDER_TYPE, Curves, Proof, ProofError, Signer, adr036_sign_bytes, check_proof
}
functions! { folkmoot_upgrade: old_content_hash(_), convert(_) }
variants! { folkmoot_upgrade::contract::ExecuteMsg: Convert { limit, code_id } }
functions! { folkmoot_upgrade::contract: migrate(_, _, _), execute(_, _, _, _, _), query(_, _, _) }
names! { folkmoot_upgrade::contract: DEFAULT_BATCH }
functions! { folkmoot_wire::Source: alias(_, _, _) }
names! { folkmoot_wire: Answers, Event, Permissions }
