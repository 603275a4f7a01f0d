//! Notice, secrecy on demand, the cap on proxies, and recusal.

use cosmwasm_std::coin;
use folkmoot_api::books::{Cancellation, Entry};
use folkmoot_group::charter::{Basis, Round};
use folkmoot_rules::{Choice, Fallback, Resolving, Rule};

use super::*;

fn on_demand(bylaws: &mut Bylaws) {
    bylaws.secret_on_demand = Some(Ratio::new(1, 5).unwrap());
}

#[test]
fn notice_delays_voting_without_shortening_it() {
    let coop = Coop::new(3, |_| {});
    let proposal = coop.proposes(vec![]);
    let opens_at = Seconds::days(10).after(proposal.view().opened_at);
    assert_eq!(proposal.deadline(), Seconds::days(3).after(opens_at));
    coop.world.advance_to(opens_at - 1);
    coop.member(1)
        .tries_to_vote(&proposal, Choice::Yes)
        .refused("notice period");
    coop.world.advance_to(opens_at);
    coop.member(1).votes(&proposal, Choice::Yes);
}

#[test]
fn a_fifth_of_the_voters_make_a_vote_secret() {
    let coop = Coop::new(9, on_demand).with_tellers();
    let (secret, open) = (coop.proposes(vec![]), coop.proposes(vec![]));
    coop.accepts(&open, 1, Request::DemandSecrecy);
    coop.refuses(&open, 1, Request::DemandSecrecy, "already");
    coop.accepts(&secret, 1, Request::DemandSecrecy);
    coop.accepts(&secret, 2, Request::DemandSecrecy);
    assert_eq!(secret.deadline(), Seconds::days(2).after(open.deadline()));
    coop.starts_voting(&open);
    coop.refuses(&open, 2, Request::DemandSecrecy, "during the notice period");
    coop.refuses(&open, 2, secret_vote(2, 1, b""), "not secret");
    coop.member(2).votes(&open, Choice::Yes);
    coop.votes_in_secret(&secret, &[YES; 5]);
    coop.counts(&secret);
    assert_eq!(secret.weights(), [5, 0, 0, 0]);
}

#[test]
fn secrecy_is_refused_where_it_cannot_work() {
    let cases = |change: fn(&mut Bylaws)| {
        let weighted = charter().weighting(Basis::Fixed, None);
        let by_consent = charter().decides(Rule::consensus(), Seconds::days(3));
        let deserted = Coop::new(12, change).with_tellers();
        for seat in 2..=4 {
            deserted
                .member(seat)
                .sends(&deserted.group, &ExecuteMsg::Leave {})
                .ok();
        }
        [
            (Coop::new(9, change), "enough tellers"),
            (deserted, "enough tellers"),
            (Coop::new(4, change), "at least 5 voters"),
            (
                Coop::with_charter(weighted, 9, change).with_tellers(),
                "one vote per person",
            ),
            (
                Coop::with_charter(by_consent, 9, change).with_tellers(),
                "instead of consent",
            ),
        ]
    };
    for (coop, reason) in cases(secret_statements) {
        coop.cannot_propose(vec![], reason);
    }
    let small = Coop::new(8, on_demand).with_tellers();
    for coop in cases(on_demand)
        .map(|(coop, _)| coop)
        .into_iter()
        .chain([small])
    {
        let proposal = coop.proposes(vec![]);
        coop.refuses(&proposal, 1, Request::DemandSecrecy, "no such request");
        coop.starts_voting(&proposal);
        coop.member(1).votes(&proposal, Choice::Yes);
    }
}

#[test]
fn the_cap_on_proxies_also_applies_to_earlier_delegations() {
    let coop = Coop::new(9, |bylaws| bylaws.max_proxies = 3);
    for seat in [8, 6, 7] {
        coop.member(seat).delegates(&coop.group, coop.member(9));
    }
    let fourth = ExecuteMsg::Delegate {
        to: Some(SeatId(9)),
        procedures: vec![],
        until: coop.world.now() + 100,
    };
    coop.member(5).sends(&coop.group, &fourth).refused(" 3 ");
    coop.decides(Action::AdoptBylaws(bylaws(&coop.ballot_box).into()));
    let proposal = coop.proposes(vec![]);
    coop.starts_voting(&proposal);
    coop.member(9).votes(&proposal, Choice::Yes);
    assert_eq!(proposal.weights(), [3, 0, 0, 0]);
    assert_eq!(proposal.carried_for(coop.member(8)), None);
}

#[test]
fn members_have_no_vote_on_their_own_removal() {
    let remove = |seat| Action::RemoveSeat { seat: SeatId(seat) };
    let coop = Coop::new(4, |bylaws| bylaws.recusal = true);
    coop.member(4).delegates(&coop.group, coop.member(3));
    let proposal = coop.proposes(vec![remove(4)]);
    coop.member(4)
        .tries_to_vote(&proposal, Choice::No)
        .refused("seat 4");
    coop.member(3).votes(&proposal, Choice::No);
    assert_eq!(
        (proposal.view().electorate.seats, proposal.weights()),
        (3, [0, 1, 0, 0])
    );

    // Recusal must not let a proposer choose the voters.
    let purge = coop.proposes(vec![remove(2), remove(3), remove(4)]);
    assert_eq!(purge.view().electorate.seats, 4);
    for charter in [
        charter().weighting(Basis::Fixed, None),
        charter().decides(Rule::consensus(), Seconds::days(3)),
    ] {
        let coop = Coop::with_charter(charter, 3, |bylaws| bylaws.recusal = true);
        assert_eq!(
            coop.formalities(&coop.proposes(vec![remove(2)])).recused,
            None
        );
    }
    let pair = Coop::new(2, |bylaws| bylaws.recusal = true);
    assert_eq!(pair.proposes(vec![remove(2)]).view().electorate.seats, 2);
}

#[test]
fn an_amendment_cannot_avoid_the_notice() {
    let period = Seconds::days(3);
    let resolving = Some(Resolving {
        period,
        fallback: Fallback::Drop,
    });
    let charter = charter().decides_in(Round {
        resolving,
        ..Round::new(Rule::consensus(), period)
    });
    let coop = Coop::with_charter(charter, 3, |bylaws| {
        bylaws.notice_for = vec![ActionKind::Seats]
    });
    let proposal = coop.proposes(vec![]);
    proposal.is_voted(&coop.people[..2], []);
    coop.member(3).blocks(&proposal, "Not like this");
    coop.world.advance_to(proposal.deadline());
    let removal = spec("Version 2", vec![Action::RemoveSeat { seat: SeatId(2) }]);
    coop.member(1)
        .amends(&proposal, removal)
        .refused("needs notice");
    coop.member(1)
        .amends(&proposal, spec("Version 2", vec![]))
        .ok();
}

#[test]
fn voting_closes_in_time_for_a_count_before_the_sunset() {
    let world = World::new();
    let sunset = Seconds::days(100).after(world.now());
    let charter = charter().with(|charter| {
        charter.sunset = Some(sunset);
        charter.heir = Some(world.account("heir").to_string());
    });
    let coop = Coop::on(&world, &ballot_box(&world, None), charter, 9, on_demand).with_tellers();
    world.advance_to(sunset - Seconds::days(13).0);
    let proposal = coop.proposes(vec![]);
    coop.accepts(&proposal, 1, Request::DemandSecrecy);
    coop.accepts(&proposal, 2, Request::DemandSecrecy);
    assert_eq!(proposal.deadline(), sunset);

    world.advance_to(sunset - Seconds::days(12).0);
    coop.cannot_propose(vec![], "before the sunset");

    coop.starts_voting(&proposal);
    coop.votes_in_secret(&proposal, &[YES; 5]);
    coop.counts(&proposal);
    assert_eq!(proposal.weights(), [5, 0, 0, 0]);
}

#[test]
fn a_group_cannot_adopt_bylaws_that_leave_it_unable_to_vote() {
    let adopt = |coop: &Coop, change: fn(&mut Bylaws)| {
        let mut next = bylaws(&coop.ballot_box);
        change(&mut next);
        vec![Action::AdoptBylaws(next.into())]
    };
    let secret_upstream: fn(&mut Bylaws) = |bylaws| bylaws.secret_upstream = true;
    for (charter, members, change, reason) in [
        (charter(), 4, secret_upstream, "at least 5 voters"),
        (charter(), 4, secret_statements, "at least 5 voters"),
        (charter(), 5, secret_upstream, "enough tellers"),
        (
            charter().weighting(Basis::Fixed, None),
            5,
            secret_statements,
            "one vote per person",
        ),
        (
            charter().decides(Rule::consensus(), Seconds::days(3)),
            5,
            secret_statements,
            "instead of consent",
        ),
    ] {
        let coop = Coop::with_charter(charter, members, |_| {});
        coop.cannot_propose(adopt(&coop, change), reason);
    }
    let coop = Coop::new(5, |_| {}).with_tellers();
    let proposal = coop.proposes(adopt(&coop, secret_upstream));
    coop.member(5).leaves(&coop.group).ok();
    coop.passes_if_possible(&proposal, &coop.people[..4], &[]);
    assert!(proposal.view().failure.unwrap().contains("unable to vote"));
}

#[test]
fn cancelling_a_payment_has_the_notice_and_secrecy_of_payments() {
    let coop = Coop::new(9, |bylaws| {
        bylaws.notice_for = vec![ActionKind::Spend];
        bylaws.secret_for = vec![ActionKind::Spend];
    })
    .with_tellers();
    let amount = coin(500, "books~USD");
    let entry = Entry {
        amount: amount.clone(),
        reference: "Dues".into(),
        reversal: false,
    };
    coop.member(1)
        .sends(&coop.group, &ExecuteMsg::RecordEntry(entry.clone()))
        .ok();
    coop.member(2)
        .sends(&coop.group, &ExecuteMsg::ConfirmEntry(entry))
        .ok();
    let payment = Action::Spend {
        to: coop.world.account("landlord").into(),
        amount: vec![amount.clone()],
        cycle: None,
    };
    let cancellation = Cancellation::new("rent".into(), amount, None);
    for action in [payment, Action::CancelPayment(cancellation.into())] {
        let proposal = coop.proposes(vec![action]);
        // Ten days of notice, three of voting and two of counting.
        assert_eq!(
            proposal.deadline(),
            Seconds::days(15).after(proposal.view().opened_at)
        );
        coop.starts_voting(&proposal);
        coop.votes_in_secret(&proposal, &[YES; 5]);
        coop.counts(&proposal);
        proposal.executes();
    }
    assert!(Action::CloseVenture {}.counts_as(ActionKind::Spend));
}
