//! Nobody can void a decision about themselves, or void any decision with a call that anybody may make.

use cosmwasm_std::Addr;
use folkmoot_group::action::Action;
use folkmoot_group::charter::{Role, Round};
use folkmoot_group::invitation::{Batch, BatchSpec};
use folkmoot_group::msg::{Claimant, ExecuteMsg, LinkState, QueryMsg, Standing};
use folkmoot_group::wallet::{Holder, Wallet};
use folkmoot_rules::{Choice, Fallback, Resolving, Rule, SeatId, Seconds, Status};

use super::Trio;
use crate::world::roles::{acclaimed, appoint, release, role, rotating, teach};
use crate::world::{Group, Person, Proposal, World, actions, charter, spec};

const LEAD: Seconds = Seconds::days(3);
const WINDOW: Seconds = Seconds::days(3);

fn changes(group: &Group, seat: impl Into<SeatId>, holder: Option<Holder>) -> Action {
    let seat = seat.into();
    Action::ChangeSeat {
        seat,
        revision: group.seat(seat).revision,
        name: None,
        standing: holder.is_none().then_some(Standing::Observer),
        holder,
        weight: None,
    }
}

/// Adds a payment to an action, to show that the rest of the decision executes.
fn and_pay(world: &World, group: &Group, action: Action) -> (Vec<Action>, Addr) {
    group.receives(7);
    let payee = world.account("a payee");
    (vec![action, actions::spend(&payee, 7)], payee)
}

/// Has the trio's first two members pass an action about the third, together with a payment.
fn passed(trio: &Trio, action: Action) -> (Proposal, Addr) {
    let (actions, payee) = and_pay(&trio.world, &trio.group, action);
    let two = [&trio.ann, &trio.ben];
    (trio.group.passes(&two, "About Cleo", actions), payee)
}

#[track_caller]
fn is_done(world: &World, (proposal, payee): &(Proposal, Addr)) {
    proposal.executes();
    let failure = proposal.view().failure;
    assert_eq!(proposal.status(), Status::Executed, "{failure:?}");
    assert_eq!(world.balance(payee), 7);
}

/// Changes that the holder makes to wallets, money or weight don't raise the seat's revision.
#[test]
fn a_holders_own_changes_do_not_void_a_decision_to_change_the_seat() {
    let trio = Trio::new();
    let Trio {
        world, cleo, group, ..
    } = &trio;
    let two = passed(&trio, changes(group, 3, None));
    let phone = Wallet::Cosmos(world.account("Cleo's phone").to_string());
    let acts = [
        ExecuteMsg::AddWallet {
            wallet: phone.clone(),
        },
        ExecuteMsg::NamePayOut {
            address: world.account("a safe").to_string(),
        },
        ExecuteMsg::KeepPayOut {},
    ];
    for act in acts {
        cleo.sends(group, &act).ok();
    }
    cleo.stakes(world, group, 1);
    assert_eq!(group.seat(3).revision, 1);
    is_done(world, &two);
    assert_eq!(group.seat(3).standing, Standing::Observer);
    assert_eq!(group.seat(3).revision, 2);
    // Another decision does raise the revision.
    let outdated = Action::ChangeSeat {
        seat: SeatId(3),
        revision: 1,
        name: None,
        standing: Some(Standing::Core),
        holder: None,
        weight: None,
    };
    let both = [&trio.ann, &trio.ben];
    group.can_not_do(&both, vec![outdated], "written on revision 1, but 2");
}

/// The members voted on Cleo, so their decision neither punishes nor favours the next holder of her seat.
#[test]
fn a_decision_about_a_member_does_not_reach_the_next_holder_of_her_seat() {
    let invitations = BatchSpec {
        count: 1,
        inviter: SeatId(3),
        voting: true,
        list: [1; 32].into(),
    };
    for action in [
        Action::RemoveSeat { seat: SeatId(3) },
        release(3, "Cook"),
        appoint(3, "Clerk"),
        Action::Invite(invitations),
    ] {
        let trio = Trio::with(&charter().role(role("Cook")).role(role("Clerk")));
        let Trio { world, group, .. } = &trio;
        let two = [&trio.ann, &trio.ben];
        group.decides(&two, "A cook", vec![appoint(3, "Cook")]);
        let about_cleo = passed(&trio, action.clone());
        let dora = world.cosmos("Dora");
        group.decides(
            &two,
            "Dora",
            vec![changes(group, 3, Some(dora.seat().holder))],
        );
        let state = || {
            let batches = QueryMsg::Invitations {
                start_after: None,
                limit: None,
            };
            (
                group.seat(3),
                group.roles(),
                group.ask::<Vec<Batch>>(&batches),
            )
        };
        let before = state();
        is_done(world, &about_cleo);
        assert_eq!(state(), before, "{action:?}");
        group.decides(&two, "About Dora", vec![action]);
        assert_ne!(state(), before);
    }
}

#[test]
fn a_decision_that_gives_a_seat_away_can_appoint_its_new_holder() {
    let trio = Trio::with(&charter().role(role("Cook")));
    let Trio { world, group, .. } = &trio;
    let holder = world.cosmos("Dora").seat().holder;
    let both = vec![changes(group, 3, Some(holder)), appoint(3, "Cook")];
    group.decides(&[&trio.ann, &trio.ben], "Dora cooks", both);
    assert_eq!(group.holders("Cook"), [SeatId(3)]);
}

/// A tiny stake or claim can't keep a holder in the seat.
#[test]
fn a_stake_or_claim_does_not_stop_a_change_of_holder() {
    let trio = Trio::new();
    let Trio {
        world, cleo, group, ..
    } = &trio;
    let dora = world.cosmos("Dora");
    let two = passed(&trio, changes(group, 3, Some(dora.seat().holder)));
    cleo.stakes(world, group, 1);
    is_done(world, &two);
    assert_eq!(dora.seat_in(group), 3);
    assert!(group.seat_of(cleo.address.as_str()).is_none());
    // The stake remains Cleo's, as if her seat had been removed.
    let former = group.seat(4);
    assert_eq!((former.weight, former.left_at), (0, Some(world.now())));
    assert_eq!(former.holder, cleo.seat().holder);
    group.pays(world, &Claimant::Seat(SeatId(4))).ok();
    assert_eq!((cleo.balance(), dora.balance()), (1, 0));
    assert_eq!(group.view().core_seats, 3);
    // Cleo can return like anybody else.
    let back = vec![actions::admit(cleo.seat())];
    group.decides(&[&trio.ann, &trio.ben], "Cleo again", back);
    assert_eq!(cleo.seat_in(group), 5);
}

/// Removing, changing, appointing or releasing a departed seat is skipped, and the rest of the decision executes.
#[test]
fn actions_on_a_departed_seat_are_skipped_and_the_rest_execute() {
    for about in 0..5 {
        let trio = Trio::with_role(Role {
            apprentice: true,
            ..role("host")
        });
        let Trio {
            world, cleo, group, ..
        } = &trio;
        let dora = world.cosmos("Dora");
        if about == 4 {
            group.decides(&trio.everybody(), "Cleo hosts", vec![appoint(3, "host")]);
        }
        let action = match about {
            0 => Action::RemoveSeat { seat: SeatId(3) },
            1 => changes(group, 3, None),
            2 => changes(group, 3, Some(dora.seat().holder)),
            3 => appoint(3, "host"),
            _ => release(3, "host"),
        };
        let two = passed(&trio, action);
        cleo.leaves(group).ok();
        is_done(world, &two);
        assert!(group.seat(3).left_at.is_some());
        assert!(group.holders("host").is_empty());
        assert!(group.seat_of(dora.address.as_str()).is_none());
    }
}

/// If the seat has already ended, the proposal is rejected before the vote.
#[test]
fn a_proposal_about_an_ended_seat_is_refused() {
    let trio = Trio::new();
    let Trio {
        ann, cleo, group, ..
    } = &trio;
    cleo.leaves(group).ok();
    let gone = [
        Action::RemoveSeat { seat: SeatId(3) },
        changes(group, 3, None),
        Action::appoint(3),
        Action::release(3),
    ];
    for action in gone {
        let about = spec("About Cleo", vec![action]);
        ann.tries_to_propose(group, about)
            .refused("seat 3 was given up or removed");
    }
}

#[test]
fn resigning_does_not_void_a_decision_to_release_the_holder() {
    let trio = Trio::with_role(Role {
        apprentice: true,
        ..role("host")
    });
    let Trio {
        world, cleo, group, ..
    } = &trio;
    for begin in [appoint(3, "host"), teach(3, "host")] {
        group.decides(&trio.everybody(), "Cleo", vec![begin]);
        let two = passed(&trio, release(3, "host"));
        cleo.resigns(group, "host").ok();
        let before = world.balance(&two.1);
        two.0.executes();
        assert_eq!(two.0.status(), Status::Executed);
        assert_eq!(world.balance(&two.1), before + 7);
    }
}

/// A holder who came in by rotation or acclamation during the vote gives way to the appointee.
#[test]
fn an_appointee_replaces_a_holder_who_took_the_place_during_the_vote() {
    let rules = charter()
        .role(rotating("host", Seconds::days(60)))
        .role(acclaimed("speaker", WINDOW));
    let trio = Trio::with(&rules);
    let Trio {
        world, ben, group, ..
    } = &trio;
    // Test acclamation, then rotation.
    let speaks = passed(&trio, appoint(3, "speaker"));
    ben.nominates(group, "speaker", 2).ok();
    world.advance(WINDOW);
    group.acclaims("speaker", 2).ok();
    is_done(world, &speaks);
    assert_eq!(group.holders("speaker"), [3]);
    let (hosts, _) = passed(&trio, appoint(3, "host"));
    group.rotates("host").ok();
    assert_eq!(group.holders("host"), [1]);
    hosts.executes();
    assert_eq!(hosts.status(), Status::Executed);
    assert_eq!(group.holders("host"), [3]);
    // A holder from before the proposal opened must still be released by a decision.
    group.can_not_do(
        &trio.everybody(),
        vec![appoint(1, "host")],
        "role 'host' has no free place: 1",
    );
}

#[test]
fn acclamation_does_not_void_a_decision_on_an_apprenticeship() {
    let trio = Trio::with_role(Role {
        apprentice: true,
        ..acclaimed("speaker", WINDOW)
    });
    let Trio {
        world, cleo, group, ..
    } = &trio;
    let two = passed(&trio, teach(3, "speaker"));
    cleo.nominates(group, "speaker", 3).ok();
    world.advance(WINDOW);
    group.acclaims("speaker", 3).ok();
    is_done(world, &two);
    assert_eq!(group.holders("speaker"), [3]);
}

/// An apprenticeship still succeeds if the rotation reached that seat, and then others, during the vote.
#[test]
fn rotation_does_not_void_a_decision_on_an_apprenticeship() {
    let trio = Trio::with_role(Role {
        apprentice: true,
        places: 2,
        ..rotating("host", Seconds::days(60))
    });
    let Trio { world, group, .. } = &trio;
    let two = passed(&trio, teach(1, "host"));
    group.rotates("host").ok();
    group.rotates("host").ok();
    assert_eq!(group.holders("host"), [1, 2]);
    is_done(world, &two);
}

/// A proposal counts as open from its first version.
#[test]
fn an_appointee_replaces_a_holder_who_took_the_place_during_an_earlier_version() {
    let round = Round {
        resolving: Some(Resolving {
            period: Seconds::days(5),
            fallback: Fallback::Drop,
        }),
        ..Round::new(Rule::consensus(), Seconds::days(3))
    };
    let rules = charter().decides_in(round);
    let trio = Trio::with(&rules.role(rotating("host", Seconds::days(60))));
    let Trio {
        world,
        ann,
        ben,
        cleo,
        group,
        ..
    } = &trio;
    let decision = ann.proposes(group, "Cleo is our host", vec![appoint(3, "host")]);
    decision.is_voted([ann, cleo], []);
    ben.blocks(&decision, "for how long?");
    decision.moves_on().ok();
    group.rotates("host").ok();
    world.advance(Seconds::days(1));
    let anew = spec("Cleo is our host for a while", vec![appoint(3, "host")]);
    ann.amends(&decision, anew).ok();
    decision.is_voted(trio.everybody(), []);
    decision.executes();
    assert_eq!(group.holders("host"), [3]);
}

/// A union of Ben and a member group that has joined.
struct Union {
    world: World,
    ann: Person,
    ben: Person,
    child: Group,
    above: Group,
}

impl Union {
    fn new(joined: bool) -> Self {
        let world = World::new();
        let [ann, ben] = ["Ann", "Ben"].map(|name| world.cosmos(name));
        let child = world.group("Child").people([&ann]).found();
        let rules = charter()
            .decides(Rule::majority(), Seconds::days(7))
            .upstream(Rule::three_quarters(), Seconds::days(7));
        let above = world
            .group("Union")
            .people([&ben])
            .group_seat(&child, LEAD)
            .charter(&rules)
            .found_without_waiting();
        let union = Self {
            world,
            ann,
            ben,
            child,
            above,
        };
        if joined {
            union.child_decides(actions::join(&union.above, LEAD));
        }
        union
    }

    fn child_decides(&self, action: Action) {
        self.child.decides(&[&self.ann], "Our seat", vec![action]);
    }

    /// Has Ben pass an action about the member group's seat. One of the two seats is a quorum.
    fn passed(&self, action: Action) -> (Proposal, Addr) {
        let (actions, payee) = and_pay(&self.world, &self.above, action);
        let proposal = self.ben.proposes(&self.above, "The child", actions);
        self.ben.votes(&proposal, Choice::Yes);
        self.world.advance_to(proposal.deadline());
        assert_eq!(proposal.status(), Status::Passed);
        (proposal, payee)
    }
}

/// Refreshing a group seat's weight doesn't raise its revision.
#[test]
fn refreshing_a_weight_does_not_void_a_decision_to_change_the_seat() {
    let union = Union::new(true);
    let grow = actions::admit(union.world.cosmos("Cleo").seat());
    union.child_decides(grow);
    let two = union.passed(changes(&union.above, 2, None));
    let outsider = union.world.cosmos("an outsider");
    let refresh = ExecuteMsg::RefreshWeight { seat: SeatId(2) };
    outsider.sends(&union.above, &refresh).ok();
    assert!(union.above.seat(2).announced_weight.is_some());
    is_done(&union.world, &two);
    assert_eq!(union.above.seat(2).standing, Standing::Observer);
}

/// The member group can't void the decision by joining, leaving, or leaving and offering to join again.
#[test]
fn a_member_group_cannot_void_a_decision_about_its_seat() {
    let late = Union::new(false);
    let two = late.passed(changes(&late.above, 2, None));
    late.child_decides(actions::join(&late.above, LEAD));
    assert_eq!(late.above.seat(2).link, Some(LinkState::Linked));
    is_done(&late.world, &two);
    assert_eq!(late.above.seat(2).standing, Standing::Observer);
    for remove in [true, false] {
        let union = Union::new(true);
        let action = if remove {
            Action::RemoveSeat { seat: SeatId(2) }
        } else {
            changes(&union.above, 2, None)
        };
        let two = union.passed(action);
        union.child_decides(actions::leave(&union.above));
        union.child_decides(actions::join(&union.above, LEAD));
        is_done(&union.world, &two);
        assert!(union.above.seat(2).left_at.is_some());
    }
}

/// A decision to leave succeeds even if the group was removed first.
#[test]
fn a_removal_does_not_void_the_decision_to_leave() {
    let union = Union::new(true);
    let Union {
        world,
        ann,
        ben,
        child,
        above,
    } = &union;
    let (actions, payee) = and_pay(world, child, actions::leave(above));
    let leave = child.passes(&[ann], "Away", actions);
    let removal = ben.proposes(above, "Out", vec![Action::RemoveSeat { seat: SeatId(2) }]);
    ben.votes(&removal, Choice::Yes);
    world.advance_to(removal.deadline());
    removal.executes();
    assert!(above.seat(2).left_at.is_some());
    is_done(world, &(leave, payee));
    let again = spec("Away", vec![actions::leave(above)]);
    ann.tries_to_propose(child, again)
        .refused("there is no link with");
}
