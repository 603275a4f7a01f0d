//! Sends every message from a stranger, with coins, about unknown items, before the founding, and to an unsealed group.

use cosmwasm_std::{Coin, HexBinary};
use folkmoot_api::joint_books::{BooksTerms, EntryStep};
use folkmoot_group::books::Entry;
use folkmoot_group::invitation::{BatchSpec, Invitation, InvitationClaim};
use folkmoot_group::msg::*;
use folkmoot_rules::{Choice, ReviewMode, Seconds, Signal, UpstreamBallot};

use super::Pair;
use crate::world::{DENOM, World, money, spec};

/// Returns one of each message, using `number` as both the proposal id and the seat id.
fn every_message(world: &World, number: u64) -> Vec<ExecuteMsg> {
    let seat = SeatId(u32::try_from(number).unwrap());
    let stranger = world.cosmos("a stranger");
    let wallet = world.cosmos("a spare wallet").wallet();
    let mirror = MirrorSpec {
        fallback: false,
        proposal: ProposalId(number),
        version: 1,
        title: "A mirror".into(),
        content_hash: HexBinary::from([1; 32]),
        deadline: world.now() + 1_000_000,
        origin_height: world.height(),
        depth: 1,
    };
    let signal = SignalSpec {
        fallback: false,
        proposal: ProposalId(number),
        version: 1,
        mirror: ProposalId(1),
        ballot: UpstreamBallot::Signal(Signal::Yes),
        by_group_account: true,
    };
    let ballot = SignedBallot {
        choice: Choice::Yes,
        reason: String::new(),
        revision: 1,
        expires: world.now() + 100,
        signatures: vec![],
    };
    let order = SignedOrder {
        seat,
        act: Box::new(ExecuteMsg::Leave {}),
        content_hash: None,
        number,
        expires: world.now() + 100,
        signatures: vec![],
    };
    let handshake = Handshake {
        sender: LinkSide::Above,
        period: Seconds::days(3),
        members: 3,
    };
    let notice = NoticeSpec {
        proposal: ProposalId(number),
        version: 1,
        title: "A notice".into(),
        content_hash: HexBinary::from([7; 32]),
        mode: ReviewMode::Optimistic,
        until: world.now() + 1_000_000,
        min_height_delta: 0,
    };
    let coin = || cosmwasm_std::coin(1, DENOM);
    let elsewhere = || world.account("elsewhere").to_string();
    [
        ExecuteMsg::AddSeats {
            seats: vec![stranger.seat()],
        },
        ExecuteMsg::Found {},
        ExecuteMsg::Propose {
            proposal: spec("A proposal", vec![]),
        },
        ExecuteMsg::Withdraw {
            proposal: ProposalId(number),
        },
        ExecuteMsg::Vote {
            proposal: ProposalId(number),
            choice: Choice::Yes,
            reason: None,
        },
        ExecuteMsg::CastBallots {
            proposal: ProposalId(number),
            ballots: vec![ballot],
        },
        ExecuteMsg::CarryOrders {
            orders: vec![order.clone()],
        },
        ExecuteMsg::RetryOrder {
            index: 0,
            order: order.clone(),
        },
        ExecuteMsg::PerformOrder { order },
        ExecuteMsg::StakeFor { seat },
        ExecuteMsg::FanOut {
            proposal: ProposalId(number),
            seats: None,
        },
        ExecuteMsg::OpenMirror(mirror),
        ExecuteMsg::RollUp {
            mirror: ProposalId(number),
        },
        ExecuteMsg::CountSignal(signal),
        ExecuteMsg::CountAbsent {
            proposal: ProposalId(number),
            seats: vec![seat],
        },
        ExecuteMsg::MoveOn {
            proposal: ProposalId(number),
        },
        ExecuteMsg::Execute {
            proposal: ProposalId(number),
        },
        ExecuteMsg::PerformActions {
            proposal: ProposalId(number),
        },
        ExecuteMsg::ProposeUpstream {
            group: elsewhere(),
            proposal: spec("Upstream", vec![]),
        },
        ExecuteMsg::Amend {
            proposal: ProposalId(number),
            spec: spec("Version 2", vec![]),
        },
        ExecuteMsg::ResolveObjection {
            proposal: ProposalId(number),
            resolution: Resolution::Withdrawn,
        },
        ExecuteMsg::AmendUpstream {
            group: elsewhere(),
            proposal: ProposalId(number),
            spec: spec("Version 2", vec![]),
        },
        ExecuteMsg::WithdrawUpstream {
            group: elsewhere(),
            proposal: ProposalId(number),
        },
        ExecuteMsg::Contribute {},
        ExecuteMsg::Stake {},
        ExecuteMsg::TakeStake { amount: coin() },
        ExecuteMsg::Pledge { amount: coin() },
        ExecuteMsg::Settle {
            seat,
            denom: coin().denom,
        },
        ExecuteMsg::PayClaim {
            claimant: Claimant::Seat(seat),
            denom: coin().denom,
        },
        ExecuteMsg::NamePayOut {
            address: elsewhere(),
        },
        ExecuteMsg::KeepPayOut {},
        ExecuteMsg::CheckFunds { denoms: vec![] },
        ExecuteMsg::WindUp { denoms: vec![] },
        ExecuteMsg::TakeBack {
            group: elsewhere(),
            amount: coin(),
        },
        ExecuteMsg::Leave {},
        ExecuteMsg::RefreshWeight { seat },
        ExecuteMsg::AddWallet {
            wallet: wallet.clone(),
        },
        ExecuteMsg::ConfirmWallet { seat },
        ExecuteMsg::DropWallet {
            wallet: wallet.clone(),
        },
        ExecuteMsg::SetRecoveryPlan {
            plan: RecoveryPlan::default(),
        },
        ExecuteMsg::KeepRecoveryPlan {},
        ExecuteMsg::ApproveRecovery {
            seat,
            wallet: wallet.clone(),
        },
        ExecuteMsg::RecoverWithCode {
            seat,
            wallet: wallet.clone(),
        },
        ExecuteMsg::ContestRecovery {},
        ExecuteMsg::CompleteRecovery { seat },
        ExecuteMsg::CancelOrder {
            number,
            expires: world.now() + 100,
        },
        ExecuteMsg::KeepWallet { wallet },
        ExecuteMsg::Link(handshake),
        ExecuteMsg::Unlink {
            sender: LinkSide::Below,
        },
        ExecuteMsg::Refer {
            proposal: ProposalId(number),
        },
        ExecuteMsg::TakeNotice(notice),
        ExecuteMsg::HearHouse {
            proposal: ProposalId(number),
            says: HouseSays::Hold { until: u64::MAX },
        },
        ExecuteMsg::RaiseConcern {
            group: elsewhere(),
            proposal: ProposalId(number),
            text: "Why?".into(),
        },
        ExecuteMsg::WithdrawConcern {
            group: elsewhere(),
            proposal: ProposalId(number),
        },
        ExecuteMsg::TakeAnswer {
            proposal: ProposalId(number),
            seat,
            text: "Because.".into(),
        },
        ExecuteMsg::ReportVeto {
            proposal: ProposalId(number),
        },
        ExecuteMsg::DropNotice {
            proposal: ProposalId(number),
        },
        ExecuteMsg::LetGo { group: elsewhere() },
        ExecuteMsg::ReturnDeposit {
            proposal: ProposalId(number),
        },
        ExecuteMsg::Nominate {
            role: "host".into(),
            seat: SeatId(1),
        },
        ExecuteMsg::ObjectNomination {
            role: "host".into(),
            seat: SeatId(1),
            reason: "not again".into(),
        },
        ExecuteMsg::Acclaim {
            role: "host".into(),
            seat: SeatId(1),
        },
        ExecuteMsg::Rotate {
            role: "host".into(),
        },
        ExecuteMsg::Resign {
            role: Some("host".into()),
        },
        ExecuteMsg::Delegate {
            to: Some(SeatId(1)),
            procedures: vec![],
            until: world.now() + 1,
        },
        ExecuteMsg::SpendAllowance {
            role: "host".into(),
            to: world.account("a friend").into(),
            amount: Coin::new(5_u128, DENOM),
            reason: "soup".into(),
        },
    ]
    .into_iter()
    .chain(invitations_books_and_bylaws(world, seat))
    .collect()
}

fn invitations_books_and_bylaws(world: &World, seat: SeatId) -> [ExecuteMsg; 29] {
    let hash = || HexBinary::from([1; 32]);
    let batch = || BatchSpec {
        count: 1,
        inviter: seat,
        voting: true,
        list: hash(),
    };
    let entry = || Entry {
        amount: Coin::new(5_u128, "books~EUR"),
        reference: "Dues".into(),
        reversal: false,
    };
    let claim = InvitationClaim {
        batch: 1,
        invitation: Invitation {
            index: 0,
            expires: u64::MAX,
            standing: Standing::Core,
            key: hash(),
            name: "Mallory".into(),
        },
        proof: vec![hash()],
        wallet: world.cosmos("a stranger").wallet(),
        signature: hash(),
    };
    [
        ExecuteMsg::InviteFounders {
            invitations: batch(),
            wait_until: 0,
        },
        ExecuteMsg::Invite(batch()),
        ExecuteMsg::IssueInvitations {
            batch: 1,
            revision: 0,
            root: hash(),
        },
        ExecuteMsg::ClaimInvitation(claim.into()),
        ExecuteMsg::RecordEntry(entry()),
        ExecuteMsg::ConfirmEntry(entry()),
        ExecuteMsg::DiscardEntry(entry()),
        ExecuteMsg::RecordStake {
            seat: SeatId(1),
            amount: entry().amount,
            pledge: 0_u128.into(),
        },
        ExecuteMsg::ConfirmStake(folkmoot_api::funding::StakeEntry::new(
            SeatId(1),
            entry().amount,
            0_u128.into(),
            Height(1),
        )),
        ExecuteMsg::ContestStake { seat: SeatId(1) },
        ExecuteMsg::DiscardStake { seat: SeatId(1) },
        ExecuteMsg::CountStake { seat: SeatId(1) },
        ExecuteMsg::ProposeMotion {
            proposal: spec("A motion", vec![]),
            meeting: folkmoot_api::meetings::MeetingSpec::new(1, SeatId(1), 1, 2),
        },
        ExecuteMsg::PostponeMotions {
            motions: vec![ProposalId(1)],
            opens_at: 1,
        },
        ExecuteMsg::CancelMotions {
            motions: vec![ProposalId(1)],
        },
        ExecuteMsg::CorrectVerdict {
            mirror: ProposalId(1),
            verdict: Verdict::Late,
        },
        ExecuteMsg::ReceiveBudget {
            amount: entry().amount,
        },
        ExecuteMsg::SetVentureTerms {
            terms: BooksTerms::new("books~EUR", "holder", vec![]),
            agree_by: 1,
        },
        ExecuteMsg::CallOffVenture { refusal: None },
        SetUp::default().into(),
        ConfirmOfficers::new(vec![seat]).into(),
        ExecuteMsg::HandOver {
            seat,
            wallet: world.cosmos("a stranger").wallet(),
        },
        ExecuteMsg::OfferSeat(world.cosmos("a stranger").seat()),
        ExecuteMsg::JointEntry {
            path: vec![],
            step: EntryStep::Record,
            entry: entry(),
        },
        ExecuteMsg::PartnerEntry {
            path: vec![],
            step: EntryStep::Record,
            entry: entry(),
        },
        ExecuteMsg::PromiseShare(entry()),
        ExecuteMsg::ReturnShare {
            reference: "Share".into(),
        },
        ExecuteMsg::SetBylaws(crate::bylaws::bylaws(&cosmwasm_std::Addr::unchecked("box")).into()),
        ExecuteMsg::BallotBox {
            proposal: ProposalId(1),
            request: folkmoot_api::ballot_box::Request::Decline,
        },
    ]
}

/// Returns the error that a stranger gets for a message about an open proposal, or `None` if it succeeds with no
/// effect.
///
/// The match has no wildcard, so a new message doesn't compile until its behaviour for strangers is listed here.
fn said_to_a_stranger(msg: &ExecuteMsg) -> Option<&'static str> {
    let no_seat = Some("holds no seat in this group");
    match msg {
        ExecuteMsg::AddSeats { .. }
        | ExecuteMsg::InviteFounders { .. }
        | ExecuteMsg::SetBylaws(_)
        | ExecuteMsg::SetVentureTerms { .. }
        | ExecuteMsg::SetUp(_)
        | ExecuteMsg::Found {} => Some("only the founder"),
        ExecuteMsg::Propose { .. }
        | ExecuteMsg::ProposeMotion { .. }
        | ExecuteMsg::PostponeMotions { .. }
        | ExecuteMsg::CancelMotions { .. }
        | ExecuteMsg::Withdraw { .. }
        | ExecuteMsg::Vote { .. }
        | ExecuteMsg::Amend { .. }
        | ExecuteMsg::ResolveObjection { .. }
        | ExecuteMsg::AmendUpstream { .. }
        | ExecuteMsg::ProposeUpstream { .. }
        | ExecuteMsg::WithdrawUpstream { .. }
        | ExecuteMsg::Leave {}
        | ExecuteMsg::TakeStake { .. }
        | ExecuteMsg::Pledge { .. }
        | ExecuteMsg::NamePayOut { .. }
        | ExecuteMsg::KeepPayOut {}
        | ExecuteMsg::RaiseConcern { .. }
        | ExecuteMsg::WithdrawConcern { .. }
        | ExecuteMsg::Nominate { .. }
        | ExecuteMsg::ObjectNomination { .. }
        | ExecuteMsg::Resign { .. }
        | ExecuteMsg::SpendAllowance { .. }
        | ExecuteMsg::Delegate { .. }
        | ExecuteMsg::AddWallet { .. }
        | ExecuteMsg::DropWallet { .. }
        | ExecuteMsg::SetRecoveryPlan { .. }
        | ExecuteMsg::KeepRecoveryPlan {}
        | ExecuteMsg::ApproveRecovery { .. }
        | ExecuteMsg::ContestRecovery {}
        | ExecuteMsg::CancelOrder { .. }
        | ExecuteMsg::Invite(_)
        | ExecuteMsg::IssueInvitations { .. }
        | ExecuteMsg::RecordEntry(_)
        | ExecuteMsg::ConfirmEntry(_)
        | ExecuteMsg::DiscardEntry(_)
        | ExecuteMsg::RecordStake { .. }
        | ExecuteMsg::ConfirmStake(_)
        | ExecuteMsg::ContestStake { .. }
        | ExecuteMsg::DiscardStake { .. }
        | ExecuteMsg::JointEntry { .. }
        | ExecuteMsg::BallotBox { .. }
        | ExecuteMsg::ConfirmOfficers(_)
        | ExecuteMsg::ProposeUnder(_)
        | ExecuteMsg::OfferSeat(_)
        | ExecuteMsg::HandOver { .. }
        | ExecuteMsg::KeepWallet { .. } => no_seat,
        ExecuteMsg::CountStake { .. } => Some("no such entry is waiting"),
        ExecuteMsg::ReceiveBudget { .. } => Some("a budget can only go to a subgroup"),
        ExecuteMsg::CallOffVenture { .. } => Some("keeps no books"),
        ExecuteMsg::PartnerEntry { .. } | ExecuteMsg::PromiseShare(_) => Some("is not a partner"),
        ExecuteMsg::ReturnShare { .. } => Some("has paid no such share"),
        ExecuteMsg::ClaimInvitation(_) => Some("there is no batch of invitations 1"),
        ExecuteMsg::RecoverWithCode { .. } => Some("is not the recovery code of seat"),
        ExecuteMsg::CompleteRecovery { .. } => Some("no recovery of seat"),
        ExecuteMsg::ConfirmWallet { .. } => Some("a place: one of its wallets must add it first"),
        // The batch succeeds, but its only ballot or order is rejected.
        ExecuteMsg::CastBallots { .. } | ExecuteMsg::CarryOrders { .. } => None,
        ExecuteMsg::FanOut { .. } => Some("has no group seat left to ask"),
        ExecuteMsg::OpenMirror(_) | ExecuteMsg::CountSignal(_) => Some("there is no link with"),
        ExecuteMsg::RollUp { .. } | ExecuteMsg::CorrectVerdict { .. } => Some("is not a mirror"),
        ExecuteMsg::CountAbsent { .. } => Some("it is still a seat"),
        ExecuteMsg::MoveOn { .. } | ExecuteMsg::Execute { .. } => Some("is undecided"),
        ExecuteMsg::PerformActions { .. }
        | ExecuteMsg::PerformOrder { .. }
        | ExecuteMsg::RetryOrder { .. }
        | ExecuteMsg::CheckFunds { .. } => Some("only the group itself"),
        ExecuteMsg::Stake {} => Some("stake needs coins"),
        ExecuteMsg::StakeFor { .. } => Some("stake_for needs coins"),
        ExecuteMsg::Settle { .. } => Some("has no share of an ended cycle"),
        ExecuteMsg::PayClaim { .. } => Some("is due to"),
        ExecuteMsg::Contribute {} => Some("contribute needs coins"),
        ExecuteMsg::WindUp { .. } | ExecuteMsg::TakeBack { .. } => Some("the group goes on"),
        ExecuteMsg::RefreshWeight { .. } => Some("is not a group seat"),
        ExecuteMsg::Refer { .. } => Some("it is not waiting for a house"),
        ExecuteMsg::LetGo { .. } => Some("there is nothing to let go of"),
        ExecuteMsg::TakeNotice(_)
        | ExecuteMsg::DropNotice { .. }
        | ExecuteMsg::HearHouse { .. }
        | ExecuteMsg::TakeAnswer { .. } => Some("there is no link with"),
        ExecuteMsg::ReportVeto { .. } => Some("is not a veto"),
        ExecuteMsg::ReturnDeposit { .. } => Some("has no deposit to give back"),
        ExecuteMsg::Acclaim { .. } | ExecuteMsg::Rotate { .. } => {
            Some("the charter in force has no role 'host'")
        }
        // An unexpected handshake or farewell is ignored.
        ExecuteMsg::Link(_) | ExecuteMsg::Unlink { .. } => None,
    }
}

#[test]
fn a_stranger_changes_nothing_with_any_message() {
    let pair = Pair::new();
    let stranger = pair.world.cosmos("a stranger");
    for msg in every_message(&pair.world, 1) {
        println!("{msg:?}");
        let attempt = stranger.sends(&pair.group, &msg);
        match said_to_a_stranger(&msg) {
            Some(reason) => attempt.refused(reason),
            None => drop(attempt.ok_without_change()),
        }
    }
}

#[test]
fn a_founder_has_no_power_after_the_founding() {
    let pair = Pair::new();
    let founder = pair.world.account("founder of Swim Buddies");
    for msg in every_message(&pair.world, 1) {
        println!("{msg:?}");
        let attempt = pair.world.attempt(&founder, &pair.group.address, &msg);
        match (&msg, said_to_a_stranger(&msg)) {
            (
                ExecuteMsg::AddSeats { .. }
                | ExecuteMsg::InviteFounders { .. }
                | ExecuteMsg::SetBylaws(_)
                | ExecuteMsg::SetVentureTerms { .. }
                | ExecuteMsg::SetUp(_)
                | ExecuteMsg::Found {},
                _,
            ) => attempt.refused("was founded already"),
            (_, Some(reason)) => attempt.refused(reason),
            (_, None) => drop(attempt.ok_without_change()),
        }
    }
}

/// Coins attached to a message that doesn't use them would be lost.
#[test]
fn coins_on_a_message_that_takes_none_are_refused() {
    let pair = Pair::new();
    pair.world.mint(&pair.joe.address, 100);
    for msg in every_message(&pair.world, 1) {
        if matches!(
            msg,
            ExecuteMsg::Contribute {} | ExecuteMsg::Stake {} | ExecuteMsg::StakeFor { .. }
        ) {
            continue;
        }
        println!("{msg:?}");
        pair.world
            .attempt_raw(&pair.joe.address, &pair.group.address, &msg, &money(5))
            .refused("this message takes no coins, 5ustake were sent");
    }
    assert_eq!((pair.joe.balance(), pair.group.balance()), (100, 0));
}

#[test]
fn unknown_proposals_and_seats_are_refused_by_number() {
    let pair = Pair::new();
    for number in [0, 2, 99, u64::from(u32::MAX)] {
        for msg in every_message(&pair.world, number) {
            let reason = match &msg {
                ExecuteMsg::Withdraw { .. }
                | ExecuteMsg::Vote { .. }
                | ExecuteMsg::Amend { .. }
                | ExecuteMsg::ResolveObjection { .. }
                | ExecuteMsg::CastBallots { .. }
                | ExecuteMsg::FanOut { .. }
                | ExecuteMsg::RollUp { .. }
                | ExecuteMsg::CountAbsent { .. }
                | ExecuteMsg::MoveOn { .. }
                | ExecuteMsg::Execute { .. } => format!("there is no proposal {number}"),
                ExecuteMsg::RefreshWeight { .. } | ExecuteMsg::PayClaim { .. } if number != 2 => {
                    format!("there is no seat {number}")
                }
                _ => continue,
            };
            println!("{msg:?}");
            pair.joe.sends(&pair.group, &msg).refused(&reason);
        }
    }
}

#[test]
fn queries_of_unknown_things_name_them() {
    let pair = Pair::new();
    let proposal = 99;
    let cases = [
        (QueryMsg::Charter { version: Some(9) }, "charter version 9"),
        (QueryMsg::Charter { version: Some(0) }, "charter version 0"),
        (QueryMsg::Seat { seat: SeatId(99) }, "there is no seat 99"),
        (
            QueryMsg::ProposalView {
                proposal: ProposalId(proposal),
            },
            "there is no proposal 99",
        ),
        (
            QueryMsg::Content {
                proposal: ProposalId(proposal),
            },
            "there is no proposal 99",
        ),
        (
            QueryMsg::Ballot {
                proposal: ProposalId(proposal),
                seat: SeatId(1),
            },
            "there is no proposal 99",
        ),
        (
            QueryMsg::Ballots {
                proposal: ProposalId(proposal),
                start_after: None,
                limit: None,
            },
            "there is no proposal 99",
        ),
        (
            QueryMsg::Weight {
                proposal: ProposalId(proposal),
                seat: SeatId(1),
            },
            "there is no proposal 99",
        ),
        (
            QueryMsg::Weight {
                proposal: ProposalId(1),
                seat: SeatId(99),
            },
            "there is no seat 99",
        ),
        (
            QueryMsg::SeatVotes {
                proposal: ProposalId(1),
                seats: vec![SeatId(1), SeatId(99)],
            },
            "there is no seat 99",
        ),
        (
            QueryMsg::SeatVotes {
                proposal: ProposalId(1),
                seats: vec![SeatId(1); 101],
            },
            "a call names at most 100 seats, not 101",
        ),
        (
            QueryMsg::Asks {
                proposal: ProposalId(proposal),
                start_after: None,
                limit: None,
            },
            "there is no proposal 99",
        ),
        (
            QueryMsg::Receipt {
                proposal: ProposalId(proposal),
            },
            "there is no proposal 99",
        ),
        (
            QueryMsg::Receipt {
                proposal: ProposalId(1),
            },
            "undecided",
        ),
    ];
    for (query, reason) in cases {
        let error = pair
            .group
            .try_ask::<serde_json::Value>(&query)
            .expect_err(reason);
        assert!(error.contains(reason), "{query:?}: {error}");
    }
    // A query for something optional returns null.
    let nothing = serde_json::Value::Null;
    for query in [
        QueryMsg::SeatOf {
            holder: "nobody".into(),
        },
        QueryMsg::Ballot {
            proposal: ProposalId(1),
            seat: SeatId(99),
        },
        QueryMsg::MirrorOf {
            group: "nobody".into(),
            proposal: ProposalId(proposal),
        },
    ] {
        assert_eq!(
            pair.group.ask::<serde_json::Value>(&query),
            nothing,
            "{query:?}"
        );
    }
}

/// Until its founding is complete, a group can't open proposals, accept coins or form links.
#[test]
fn an_unfounded_group_refuses_proposals_coins_and_links() {
    let world = World::new();
    let joe = world.cosmos("Joe");
    let group = world.group("Not yet").people([&joe]).unfinished().found();
    joe.tries_to_propose(&group, spec("Too soon", vec![]))
        .refused("group 'Not yet' is not founded yet");
    world.mint(&joe.address, 5);
    world
        .attempt_raw(
            &joe.address,
            &group.address,
            &ExecuteMsg::Contribute {},
            &money(5),
        )
        .refused("is not founded yet");
    let handshake = Handshake {
        sender: LinkSide::Below,
        period: Seconds::days(3),
        members: 3,
    };
    joe.sends(&group, &ExecuteMsg::Link(handshake))
        .refused("is not founded yet");
}

/// A group with an outside admin can't open proposals, accept coins or form links.
#[test]
fn a_group_with_an_outside_admin_refuses_proposals_coins_and_links() {
    let world = World::new();
    let joe = world.cosmos("Joe");
    let master = world.account("a master");
    let group = world
        .group("Unsealed")
        .people([&joe])
        .admin(&master)
        .found();
    assert!(!group.view().sealed);
    let reason = format!("the group is unsealed: its contract's admin is {master}");
    joe.tries_to_propose(&group, spec("A proposal", vec![]))
        .refused(&reason);
    world.mint(&joe.address, 5);
    world
        .attempt_raw(
            &joe.address,
            &group.address,
            &ExecuteMsg::Contribute {},
            &money(5),
        )
        .refused(&reason);
    let handshake = Handshake {
        sender: LinkSide::Below,
        period: Seconds::days(3),
        members: 3,
    };
    joe.sends(&group, &ExecuteMsg::Link(handshake))
        .refused(&reason);
    // Leaving is always allowed.
    joe.sends(&group, &ExecuteMsg::Leave {}).ok();
    // A group is sealed if it has no admin or is its own admin.
    for founding in [world.group("Nobody's"), world.group("Its own")] {
        let ann = world.cosmos("Ann");
        let group = founding.people([&ann]).without_admin().found();
        assert!(group.view().sealed);
        ann.proposes(&group, "A proposal", vec![]);
    }
}
