//! Requests for shares that are decided at the same time, and the shares that set the ratio.

use folkmoot_rules::Status;

use super::*;

/// Returns a venture of two. Clubs 2 and 3 haven't been invited yet.
fn with_outsiders() -> Venture {
    let mut venture = Venture::funded(&[300, 300]);
    for name in ["Paddlers", "Rowers"] {
        venture
            .clubs
            .push(Club::new(&venture.world, name, 2, charter().spec()));
    }
    venture
}

fn request(venture: &Venture, shares: &[(usize, u128)]) -> Action {
    let share =
        |&(club, cents): &(usize, u128)| ShareRequest::new(venture.clubs[club].address(), cents);
    Action::RequestShares {
        denom: USD.into(),
        shares: shares.iter().map(share).collect(),
    }
}

fn admit(venture: &Venture, club: usize) -> Action {
    actions::admit(venture.clubs[club].group.seat_spec(LEAD))
}

fn invite(venture: &Venture, club: usize) -> Vec<Action> {
    vec![admit(venture, club), venture.request(club, 300)]
}

fn requested(venture: &Venture) -> Vec<u128> {
    let partners = venture.books().partners.into_iter();
    venture.by_club(
        &partners
            .map(|partner| (partner.group, partner.requested.u128()))
            .collect::<Vec<_>>(),
    )
}

#[test]
fn two_invitations_and_a_request_for_more_all_take_effect_in_any_order() {
    for order in [[0, 1, 2], [2, 1, 0], [1, 2, 0]] {
        let venture = with_outsiders();
        let top_up = vec![request(&venture, &[(0, 50), (1, 50)])];
        let decisions = [invite(&venture, 2), top_up, invite(&venture, 3)]
            .map(|actions| venture.passes(actions));
        for index in order {
            decisions[index].executes();
        }
        assert_eq!(requested(&venture), [50, 50, 300, 300], "{order:?}");
        for club in &venture.clubs[2..] {
            club.decides(joining(&venture.group, 300));
        }
    }
}

#[test]
fn an_earlier_request_does_not_undo_a_later_one() {
    let venture = with_outsiders();
    let earlier = venture.passes(vec![venture.request(0, 10)]);
    let invitation = venture.passes(vec![
        admit(&venture, 2),
        request(&venture, &[(0, 10), (2, 300)]),
    ]);
    venture.decides(vec![venture.request(1, 20)]);
    earlier.executes();
    assert_eq!(earlier.status(), Status::ExecutionFailed);
    invitation.executes();
    assert_eq!(requested(&venture), [0, 20, 300, 0]);
}

#[test]
fn an_empty_request_also_withdraws_a_newcomers() {
    let venture = with_outsiders();
    let decisions =
        [invite(&venture, 2), vec![request(&venture, &[])]].map(|actions| venture.passes(actions));
    decisions.iter().for_each(Proposal::executes);
    assert_eq!(requested(&venture), [0; 4]);
}

#[test]
fn a_first_share_that_is_approved_in_parts_counts_in_full_for_the_ratio() {
    let venture = with_outsiders();
    venture.decides(invite(&venture, 2));
    venture.clubs[2].decides(joining(&venture.group, 1));
    venture.clubs[2].decides(vec![pay_share(&venture.group, 299)]);
    venture.tops_up(2, 50);
    venture.decides(vec![venture.pay_caterer(600)]);
    assert_eq!(venture.parts(), [100, 100, 150]);
}

#[test]
fn a_founding_partners_first_share_sets_its_ratio_even_if_it_comes_later() {
    let venture = Venture::funded(&[400, 0]);
    venture.tops_up(1, 400);
    venture.decides(vec![venture.pay_caterer(400)]);
    assert_eq!(venture.parts(), [200, 200]);
}
