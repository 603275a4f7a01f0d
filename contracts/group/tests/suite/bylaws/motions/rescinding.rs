//! Today's members can stop a motion that is waiting for its meeting.

use super::*;

fn rescind(motion: &Proposal) -> Vec<Action> {
    vec![Action::Rescind {
        proposal: motion.id,
    }]
}

#[test]
fn two_founders_cannot_keep_a_motion_in_reserve_against_later_members() {
    let coop = Coop::of_preset("association", 3);
    let motion = coop.moves(coop.meeting_in(119), coop.roof_for(10_000));
    let amendment = coop.amendment_by(2, &motion, coop.roof_for(9_000));
    let newcomers = coop.world.crowd("newcomer", 17);
    let admissions = newcomers.iter().map(|person| actions::admit(person.seat()));
    coop.decides_if_possible(admissions.collect(), &coop.people, &[]);
    coop.decides_if_possible(rescind(&motion), &newcomers, &coop.people[..2]);
    assert_eq!(motion.status(), Status::Rescinded);
    assert_eq!(amendment.status(), Status::Withdrawn);
    coop.starts_voting(&motion);
    coop.passes_if_possible(&motion, &coop.people[..2], &[]);
    assert_eq!(coop.paid_for_roof(), 0);
}

#[test]
fn the_members_rescind_an_officers_motion_even_if_their_vote_ends_during_the_meeting() {
    let coop = Coop::with_manager();
    let motion = coop.moves(coop.meeting_in(2), coop.roof_for(10_000));
    let rescission = coop.proposes(rescind(&motion));
    coop.starts_voting(&motion);
    coop.cannot_propose(rescind(&motion), "only a passed one");
    coop.passes_if_possible(&rescission, &coop.people[1..], &coop.people[..1]);
    assert_eq!(motion.status(), Status::Rescinded);
}

#[test]
fn a_recall_an_election_and_an_appeal_cannot_be_rescinded_before_their_votes() {
    let coop = Coop::with_manager();
    for actions in [
        vec![release(1, "manager")],
        vec![release(1, "manager"), appoint(2, "manager")],
        vec![elect("board", 1, Method::Approval, &[])],
    ] {
        let motion = coop.moves(coop.meeting_in(35), actions);
        coop.cannot_propose(rescind(&motion), "a recall or an election");
    }
    let disguised = vec![release(1, "manager"), attempts::remove(5)];
    let motion = coop.moves(coop.meeting_in(35), disguised);
    let appeal = coop.proposes(rescind(&motion));
    coop.cannot_propose(rescind(&appeal), "only a passed one");
}
