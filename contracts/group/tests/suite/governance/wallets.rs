//! A seat's wallets. Adding one needs both sides' agreement and removing another needs notice, so a stolen wallet can't
//! take the seat.

use folkmoot_group::msg::{BallotResult, ExecuteMsg};
use folkmoot_group::wallet::{Holder, Wallet};
use folkmoot_rules::{Choice, SeatId, Seconds, Status};

use super::Trio;
use crate::world::{Person, actions, charter, spec};

const NOTICE: Seconds = Seconds::days(7);

fn add(wallet: Wallet) -> ExecuteMsg {
    ExecuteMsg::AddWallet { wallet }
}

fn drop(wallet: Wallet) -> ExecuteMsg {
    ExecuteMsg::DropWallet { wallet }
}

fn keep(wallet: Wallet) -> ExecuteMsg {
    ExecuteMsg::KeepWallet { wallet }
}

/// Gives Ann a second wallet, which some tests treat as stolen.
fn with_second() -> (Trio, Person) {
    let trio = Trio::new();
    let second = trio.world.cosmos("Ann's phone");
    trio.ann.adds(&trio.group, &second);
    (trio, second)
}

/// Any of a person's wallets can act for the seat, which still has one vote.
#[test]
fn wallets_share_one_vote() {
    let mut trio = Trio::new();
    let phone = trio.world.cosmos("Ann's phone");
    let ledger = trio.world.ethereum("Ann's ledger");
    let seats = [
        trio.ann.seat_with(&[&ledger]),
        trio.ben.seat(),
        trio.cleo.seat(),
    ];
    trio.group = trio.world.group("Wallets").seats(seats).found();
    trio.ann.adds(&trio.group, &phone);
    assert_eq!(
        [&phone, &ledger].map(|wallet| wallet.seat_in(&trio.group)),
        [1, 1]
    );
    let first = phone.proposes(&trio.group, "From the phone", vec![]);
    trio.ann.votes(&first, Choice::Yes);
    phone
        .tries_to_vote(&first, Choice::No)
        .refused("seat 1 has voted");
    let results = trio
        .world
        .carries(&first, vec![ledger.signs(&first, Choice::No)]);
    assert!(
        matches!(&results[0], BallotResult::Refused { reason } if reason.contains("has voted")),
        "{results:?}"
    );
    let second = trio.ann.proposes(&trio.group, "From the desk", vec![]);
    ledger.votes(&second, Choice::Yes);
    assert_eq!(second.weights(), [1, 0, 0, 0]);
}

#[test]
fn a_wallet_has_one_seat() {
    let (trio, phone) = with_second();
    trio.ben
        .sends(&trio.group, &add(phone.wallet()))
        .refused("already holds seat 1");
    trio.ben
        .sends(&trio.group, &add(trio.ben.wallet()))
        .refused("already holds seat 2");
    let newcomer = trio.world.cosmos("Dan");
    let mut seat = newcomer.seat();
    seat.holder = Holder::person(vec![newcomer.wallet(), phone.wallet()]);
    let admit = vec![actions::admit(seat)];
    trio.group
        .can_not_do(&trio.everybody(), admit, "already holds seat 1");
}

#[test]
fn removing_another_wallet_waits_for_the_notice_period() {
    let (trio, phone) = with_second();
    let Trio {
        world, ann, group, ..
    } = &trio;
    ann.sends(group, &drop(phone.wallet())).ok();
    let from = world.now() + NOTICE.0;
    let seat = group.seat(1);
    assert_eq!(
        seat.dropping.iter().map(|one| one.from).collect::<Vec<_>>(),
        [from]
    );
    world.advance_to(from - 1);
    phone.proposes(group, "Still here", vec![]);
    world.advance_to(from);
    phone
        .tries_to_propose(group, spec("Too late", vec![]))
        .refused("holds no seat");
    assert!(group.seat_of(phone.address.as_str()).is_none());
    assert_eq!(ann.seat_in(group), 1);
    // The wallet is then free for another seat.
    trio.ben.adds(group, &phone);
    assert_eq!(phone.seat_in(group), 2);
}

#[test]
fn a_wallet_removes_itself_immediately() {
    let (trio, phone) = with_second();
    phone.sends(&trio.group, &drop(phone.wallet())).ok();
    assert!(trio.group.seat_of(phone.address.as_str()).is_none());
    trio.ann
        .sends(&trio.group, &drop(trio.ann.wallet()))
        .refused("it would have 0");
    assert_eq!(trio.ann.seat_in(&trio.group), 1);
}

/// A thief with one wallet announces the removal of the other, and the owner cancels it.
#[test]
fn a_stolen_wallet_does_not_take_the_seat() {
    let (trio, thief) = with_second();
    let Trio {
        world, ann, group, ..
    } = &trio;
    thief.sends(group, &drop(ann.wallet())).ok();
    world.advance(Seconds::days(6));
    assert_eq!(ann.seat_in(group), 1, "within the notice the wallet acts");
    ann.sends(group, &keep(ann.wallet())).ok();
    assert!(group.seat(1).dropping.is_empty());
    world.advance(Seconds::days(2));
    assert_eq!(ann.seat_in(group), 1);
    ann.sends(group, &keep(ann.wallet()))
        .refused("its removal has not been announced");
    // Announcing twice doesn't shorten the notice.
    thief.sends(group, &drop(ann.wallet())).ok();
    let from = group.seat(1).dropping[0].from;
    world.advance(Seconds::days(3));
    let _ = thief.sends(group, &drop(ann.wallet())).outcome();
    assert_eq!(group.seat(1).dropping[0].from, from);
}

#[test]
fn nobody_can_change_another_seats_wallets() {
    let (trio, phone) = with_second();
    let offered = trio.world.cosmos("Ann's tablet");
    trio.ann.sends(&trio.group, &add(offered.wallet())).ok();
    trio.ben
        .sends(&trio.group, &drop(offered.wallet()))
        .refused("is not a wallet of seat 2");
    for msg in [drop(phone.wallet()), keep(phone.wallet())] {
        trio.ben
            .sends(&trio.group, &msg)
            .refused("is not a wallet of seat 2");
        trio.world
            .cosmos("a stranger")
            .sends(&trio.group, &msg)
            .refused("holds no seat");
    }
    trio.world
        .cosmos("a stranger")
        .sends(&trio.group, &add(phone.wallet()))
        .refused("holds no seat");
}

/// A seat has at most ten wallets, and none can be a contract, a group account or malformed.
#[test]
fn invalid_and_surplus_wallets_are_refused() {
    let trio = Trio::new();
    let Trio {
        world, ann, group, ..
    } = &trio;
    let relayer = world.account("a relayer");
    let account = charter().group_account(&relayer).spec();
    group.decides(
        &trio.everybody(),
        "A relayer",
        vec![actions::amend(1, account)],
    );
    let puppet = world.puppet("a contract");
    let cases = [
        (
            Wallet::Cosmos(puppet.to_string()),
            "a contract can't be a wallet",
        ),
        (
            Wallet::Cosmos(group.address.to_string()),
            "a contract can't be a wallet",
        ),
        (Wallet::Cosmos(relayer.to_string()), "is a group account"),
        (Wallet::Cosmos(String::new()), "malformed"),
        (
            Wallet::Cosmos("cosmos1qqqsyqcyq5rqwzqfpg9scrgwpugpzysn7hzdtn".into()),
            "malformed",
        ),
        (Wallet::Ethereum("0x12".into()), "0x and 40 hex digits"),
        (
            Wallet::Ethereum(format!("0x{}", "g".repeat(40))),
            "0x and 40 hex digits",
        ),
        (Wallet::Ethereum("é".repeat(21)), "0x and 40 hex digits"),
        (
            Wallet::Passkey("04".repeat(33)),
            "a passkey is a compressed point of P-256",
        ),
    ];
    for (wallet, reason) in cases {
        ann.sends(group, &add(wallet)).refused(reason);
    }
    for number in 2..=10 {
        ann.sends(
            group,
            &add(world.cosmos(&format!("wallet {number}")).wallet()),
        )
        .ok();
    }
    ann.sends(group, &add(world.cosmos("wallet 11").wallet()))
        .refused("1 to 10 wallets, not 11");
}

#[test]
fn the_case_of_an_ethereum_address_does_not_matter() {
    let trio = Trio::new();
    let ledger = trio.world.ethereum("a ledger");
    let Wallet::Ethereum(address) = ledger.wallet() else {
        panic!("an ethereum wallet")
    };
    let upper = Wallet::Ethereum(format!("0x{}", address[2..].to_ascii_uppercase()));
    let mut seat = trio.ann.seat();
    seat.holder = Holder::person(vec![trio.ann.wallet(), upper.clone()]);
    let group = trio
        .world
        .group("Ledgers")
        .seats([seat, trio.ben.seat()])
        .found();
    for wallet in [ledger.wallet(), upper.clone()] {
        trio.ben
            .sends(&group, &add(wallet))
            .refused("already holds seat 1");
    }
    let proposal = trio.ann.proposes(&group, "By ledger", vec![]);
    let mut ballot = ledger.signs(&proposal, Choice::Yes);
    ballot.signatures[0].wallet = upper;
    let results = trio.world.carries(&proposal, vec![ballot]);
    assert_eq!(results, [BallotResult::Cast { seat: SeatId(1) }]);
}

/// An unconfirmed offer reserves nothing. The wallet acts for no seat, and its owner can still be admitted.
#[test]
fn an_unconfirmed_wallet_offer_does_not_block_an_admission() {
    let trio = Trio::new();
    let Trio {
        world,
        ann,
        ben,
        cleo,
        dan,
        group,
    } = &trio;
    let (eve, relayer) = (world.ethereum("Eve"), world.cosmos("a relayer"));
    let two = [ann, ben];
    let newcomers = [eve.seat(), dan.seat()];
    let admission = group.passes(&two, "Both", newcomers.map(actions::admit).to_vec());
    let account = charter().group_account(&relayer.address).spec();
    let amendment = group.passes(&two, "A relayer", vec![actions::amend(1, account)]);
    for wallet in [eve.wallet(), dan.wallet(), relayer.wallet()] {
        cleo.sends(group, &add(wallet.clone())).ok();
        ben.sends(group, &add(wallet.clone())).ok();
        assert!(group.seat_of(wallet.key()).is_none());
    }
    assert_eq!(group.seat(3).offered.len(), 3);
    dan.tries_to_propose(group, spec("As Cleo", vec![]))
        .refused("holds no seat");
    for decided in [admission, amendment] {
        decided.executes();
        assert_eq!(decided.status(), Status::Executed);
    }
    assert_eq!([&eve, dan].map(|one| one.seat_in(group)), [4, 5]);
    // A wallet that has a seat or is a group account can't accept the offer.
    dan.confirms(group, 3).refused("already holds seat 5");
    relayer.confirms(group, 3).refused("is a group account");
    dan.leaves(group).ok();
    dan.confirms(group, 3).ok();
    assert_eq!(dan.seat_in(group), 3);
}

/// An unconfirmed offer doesn't stop a decision from giving its owner an existing seat.
#[test]
fn an_unconfirmed_wallet_offer_does_not_block_a_change_of_holder() {
    let trio = Trio::new();
    let Trio {
        world,
        ann,
        ben,
        cleo,
        group,
        ..
    } = &trio;
    let dora = world.ethereum("Dora");
    let change = folkmoot_group::action::Action::ChangeSeat {
        seat: SeatId(2),
        revision: 1,
        name: None,
        standing: None,
        holder: Some(dora.seat().holder),
        weight: None,
    };
    let passed = group.passes(&[ann, cleo], "Dora for Ben", vec![change]);
    cleo.sends(group, &add(dora.wallet())).ok();
    ben.sends(group, &add(world.cosmos("Ben's phone").wallet()))
        .ok();
    passed.executes();
    assert_eq!(passed.status(), Status::Executed);
    assert_eq!(dora.seat_in(group), 2);
    // Ben's offers ended with his tenure.
    assert!(group.seat(2).offered.is_empty());
    world
        .cosmos("Ben's phone")
        .confirms(group, 2)
        .refused("seat 2 has not offered");
}

/// The seat can withdraw an offer. An offer ends with the seat, and is valid once for one wallet.
#[test]
fn a_wallet_offer_lasts_until_it_is_accepted_or_withdrawn() {
    let (trio, phone) = with_second();
    let Trio {
        world,
        ann,
        dan,
        cleo,
        group,
        ..
    } = &trio;
    dan.confirms(group, 1).refused("seat 1 has not offered");
    dan.confirms(group, 9).refused("there is no seat 9");
    ann.sends(group, &add(dan.wallet())).ok();
    ann.sends(group, &add(dan.wallet())).ok();
    assert_eq!(group.seat(1).offered, [dan.wallet()]);
    world
        .cosmos("Eve")
        .confirms(group, 1)
        .refused("seat 1 has not offered");
    phone.sends(group, &drop(dan.wallet())).ok();
    assert!(group.seat(1).offered.is_empty());
    dan.confirms(group, 1).refused("seat 1 has not offered");
    ann.adds(group, dan);
    assert_eq!((dan.seat_in(group).0, group.seat(1).offered.len()), (1, 0));
    dan.confirms(group, 1).refused("seat 1 has not offered");
    // A wallet doesn't need to confirm again before its removal takes effect, but does afterwards.
    ann.sends(group, &drop(dan.wallet())).ok();
    ann.sends(group, &add(dan.wallet())).ok();
    assert!(group.seat(1).dropping.is_empty() && group.seat(1).offered.is_empty());
    ann.sends(group, &drop(dan.wallet())).ok();
    world.advance(NOTICE);
    ann.sends(group, &add(dan.wallet())).ok();
    assert!(group.seat_of(dan.address.as_str()).is_none());
    dan.confirms(group, 1).ok();
    assert_eq!(dan.seat_in(group), 1);
    let eve = world.cosmos("Eve");
    cleo.sends(group, &add(eve.wallet())).ok();
    cleo.leaves(group).ok();
    assert!(group.seat(3).offered.is_empty());
    eve.confirms(group, 3).refused("seat 3 was given up");
}

#[test]
fn a_dropped_wallet_may_be_a_group_account() {
    let (trio, phone) = with_second();
    let Trio {
        world, ann, group, ..
    } = &trio;
    ann.sends(group, &drop(phone.wallet())).ok();
    world.advance(NOTICE);
    let account = charter().group_account(&phone.address).spec();
    let amend = vec![actions::amend(1, account)];
    group.decides(&trio.everybody(), "A relayer", amend);
}

/// A mixed-case address with a wrong checksum is a typo. An address in a single case has no checksum.
#[test]
fn a_mistyped_ethereum_address_is_refused() {
    let trio = Trio::new();
    let right = "0x5aAeb6053F3E94C9b9A09f33669435E7Ef1BeAed";
    let wrong = "0x5aAeb6053F3E94C9b9A09f33669435E7Ef1BeAeD";
    let (lower, upper) = (
        right.to_ascii_lowercase(),
        format!("0x{}", right[2..].to_ascii_uppercase()),
    );
    for text in [right, &lower, &upper] {
        trio.ann
            .sends(&trio.group, &add(Wallet::Ethereum(text.into())))
            .ok();
    }
    assert_eq!(trio.group.seat(1).offered, [Wallet::Ethereum(lower)]);
    let zero = format!("0x{}", "0".repeat(40));
    for (text, told) in [
        (wrong, right),
        (wrong, wrong),
        (zero.as_str(), "nobody has the key of the zero address"),
    ] {
        let wallet = || Wallet::Ethereum(text.into());
        trio.ann.sends(&trio.group, &add(wallet())).refused(told);
        let mut seat = trio.dan.seat();
        seat.holder = Holder::person(vec![wallet()]);
        let admit = vec![actions::admit(seat.clone())];
        trio.group.can_not_do(&trio.everybody(), admit, told);
        let mute = trio.world.group("Mistyped").seats([seat]);
        mute.try_found().1.refused(told);
    }
}

/// Once a wallet's notice has ended, queries no longer list it in the seat.
#[test]
fn a_dropped_wallet_is_not_shown() {
    let (trio, phone) = with_second();
    trio.ann.sends(&trio.group, &drop(phone.wallet())).ok();
    assert_eq!(trio.group.seat(1).dropping.len(), 1);
    trio.world.advance(NOTICE);
    let seat = trio.group.seat(1);
    assert_eq!(seat.holder, Holder::person(vec![trio.ann.wallet()]));
    assert_eq!(seat.dropping, vec![]);
}
