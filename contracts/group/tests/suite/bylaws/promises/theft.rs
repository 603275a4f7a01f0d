//! One of the three parties that can speak for Ann attacks her, and the other two do what the manual tells them.

use folkmoot_group::action::Action;
use folkmoot_group::msg::{ExecuteMsg, Recovery, SeatId};
use folkmoot_presets::Preset;
use folkmoot_rules::Seconds;
use test_support::dice::Dice;

use super::arena::{Arena, FUND, STAKE, Side, is_joint};
use super::moves::Mover;
use super::rights::Rights;
use super::search;
use crate::recovery::{keys, plan};
use crate::world::{Person, Proposal, Tale};

const ANN: SeatId = SeatId(1);
const GUARDIANS: [u32; 3] = [2, 3, 4];
const WEEK: Seconds = Seconds::days(7);

const WITH_CODE: [&str; 4] = [
    "RecoverWithCode",
    "RecoverWithCode",
    "RecoverWithCode",
    "CompleteRecovery",
];
const WITH_WALLET: [&str; 10] = [
    "ContestRecovery",
    "TakeStake",
    "NamePayOut",
    "AddWallet",
    "ConfirmWallet",
    "SetRecoveryPlan",
    "Invite",
    "IssueInvitations",
    "ClaimInvitation",
    "SpendAllowance",
];

/// The members of a joint group have no keys to steal.
pub(super) fn presets() -> impl Iterator<Item = Preset> {
    Preset::all().filter(|preset| !is_joint(*preset))
}

/// Ann has a recovery code and three guardians.
struct Theft {
    arena: Arena,
    ann: Person,
    code: Person,
    new_phone: Person,
    settlement: Option<Proposal>,
}

impl Theft {
    fn new(preset: Preset, setup: &Dice, anns_wallet: Side) -> Self {
        let mut sides = vec![Side::Opposes; 5];
        sides[0] = anns_wallet;
        let arena = Arena::new(preset, setup, sides);
        let world = &arena.coop.world;
        let ann = arena.coop.member(1).clone();
        let code = world.cosmos("Ann's code");
        ann.sends(&arena.coop.group, &plan(&GUARDIANS, Some(&code)))
            .ok();
        world.advance(WEEK);
        Self {
            new_phone: world.cosmos("Ann's new phone"),
            arena,
            ann,
            code,
            settlement: None,
        }
    }

    fn sends(&self, sender: &Person, msg: &ExecuteMsg) -> bool {
        self.arena.attempt(sender, &self.arena.coop.group, msg)
    }

    fn code_names(&self, wallet: &Person) -> bool {
        self.sends(
            &self.code,
            &ExecuteMsg::RecoverWithCode {
                seat: ANN,
                wallet: wallet.wallet(),
            },
        )
    }

    fn recovery(&self) -> Option<Recovery> {
        keys(&self.arena.coop.group)?.recovery
    }

    /// Makes a move with the stolen key, or with the thief's own wallets. Returns the message if it was accepted.
    fn thief_moves(
        &self,
        dice: &Dice,
        stolen: &Person,
        favourites: &[&str],
        allowed: impl Fn(&ExecuteMsg) -> bool,
    ) -> Option<ExecuteMsg> {
        let mover = Mover::new(&self.arena, dice, 1).aimed_at(ANN, &self.new_phone);
        let msg = if dice.one_in(3) {
            mover.message()
        } else {
            mover.message_among(favourites)
        };
        let mut senders = [stolen].into_iter().chain(&self.arena.outsiders);
        (allowed(&msg) && senders.any(|sender| self.sends(sender, &msg))).then_some(msg)
    }

    /// The group takes up a contested recovery, and Ann completes hers when she can.
    fn group_reacts(&mut self, for_new_phone: bool) {
        let is_pending = |proposal: &Proposal| {
            let view = proposal.view();
            !view.status.is_final() && view.failure.is_none()
        };
        if self
            .recovery()
            .is_some_and(|recovery| recovery.is_contested())
            && !self.settlement.as_ref().is_some_and(is_pending)
        {
            let wallet = for_new_phone.then(|| self.new_phone.wallet());
            self.settlement = Some(
                self.arena
                    .propose_honestly(2, vec![Action::SettleRecovery { seat: ANN, wallet }]),
            );
            self.arena.note("settlement");
        }
        if for_new_phone {
            self.sends(&self.new_phone, &ExecuteMsg::CompleteRecovery { seat: ANN });
        }
    }

    fn ann_gets(&self, wallet: &Person, stake: u128) {
        let group = &self.arena.coop.group;
        let holder = group.seat(ANN).holder;
        let is_hers = holder.keys().contains(&wallet.address.as_str());
        self.arena
            .require(is_hers, || format!("Ann's seat is held by {holder:?}"));
        let before = wallet.balance();
        let outcome = wallet.takes_back(group, stake).outcome().map(drop);
        self.arena.require(wallet.balance() == before + stake, || {
            format!("Ann didn't get her stake: {outcome:?}")
        });
    }
}

/// The thief has one key, so can't sign with Ann's second wallet.
fn is_unsigned(msg: &ExecuteMsg) -> bool {
    !matches!(
        msg,
        ExecuteMsg::CarryOrders { .. } | ExecuteMsg::CastBallots { .. }
    )
}

fn is_rotation(msg: &ExecuteMsg) -> bool {
    matches!(msg, ExecuteMsg::Rotate { .. } | ExecuteMsg::Resign { .. })
}

#[test]
fn a_stolen_code_loses_to_the_group_and_the_guardians_or_the_member() {
    search(
        presets(),
        1,
        &[
            "recover_with_code",
            "contest_recovery",
            "settlement",
            "complete_recovery",
        ],
        stolen_code,
    );
}

pub(super) fn stolen_code(preset: Preset, setup: &Dice, moves: &[u64]) -> Tale<String> {
    let mut theft = Theft::new(preset, setup, Side::Absent);
    let mut rights = Rights::of(&theft.arena, Some(1));
    let has_lost_key = setup.one_in(2);
    let mut guardians = GUARDIANS.into_iter().filter(|_| has_lost_key);
    let approval = ExecuteMsg::ApproveRecovery {
        seat: ANN,
        wallet: theft.new_phone.wallet(),
    };
    // The thief keeps trying during the weeks at the end.
    let last_weeks = [None; 6];
    for seed in moves.iter().map(Some).chain(last_weeks) {
        let dice = Dice::new(seed.copied().unwrap_or_default());
        if seed.is_none() {
            theft.code_names(&theft.arena.outsiders[0]);
        } else if let Some(msg) = theft.thief_moves(&dice, &theft.code, &WITH_CODE, is_unsigned) {
            rights.check_offices(&theft.arena, is_rotation(&msg));
        }
        let waits = seed.is_none() || dice.one_in(8);
        // Each guardian approves once, and the thief can move in between.
        for guardian in guardians
            .by_ref()
            .take(if waits { 3 } else { dice.below(2) })
        {
            theft.sends(theft.arena.coop.member(guardian), &approval);
        }
        if waits {
            if !has_lost_key {
                theft.sends(&theft.ann, &ExecuteMsg::ContestRecovery {});
            }
            theft.group_reacts(has_lost_key);
            theft.arena.wait(Seconds::days(dice.pick(&[6, 8])), || {});
        }
    }
    theft.ann_gets(
        if has_lost_key {
            &theft.new_phone
        } else {
            &theft.ann
        },
        STAKE,
    );
    rights.check_all(&theft.arena, 0);
    theft.arena.finish()
}

#[test]
fn a_stolen_wallet_takes_nothing_once_the_recovery_is_announced() {
    search(
        presets(),
        1,
        &[
            "take_stake",
            "invite",
            "contest_recovery",
            "settlement",
            "complete_recovery",
        ],
        stolen_wallet,
    );
}

pub(super) fn stolen_wallet(preset: Preset, setup: &Dice, moves: &[u64]) -> Tale<String> {
    let mut theft = Theft::new(preset, setup, Side::Attacks);
    let group = theft.arena.coop.group.clone();
    let mut rights = Rights::of(&theft.arena, Some(1));
    let (unnoticed, noticed) = moves.split_at(moves.len() / 2);
    // Until Ann notices, the thief can do whatever she could. Leaving or admitting voters would end the game.
    let goes_on = |msg: &ExecuteMsg| {
        is_unsigned(msg) && !matches!(msg, ExecuteMsg::Leave {} | ExecuteMsg::ClaimInvitation(_))
    };
    for seed in unnoticed {
        if let Some(msg) = theft.thief_moves(&Dice::new(*seed), &theft.ann, &WITH_WALLET, goes_on) {
            rights.check_offices(&theft.arena, is_rotation(&msg));
        }
    }
    theft.arena.wait(Seconds::days(setup.pick(&[1, 6])), || {});
    theft.arena.require(theft.code_names(&theft.new_phone), || {
        "the code was refused".into()
    });
    let stake = group.free_and_pledged(ANN).0;
    let spent = FUND.saturating_sub(group.funds().common);
    theft.arena.require(spent <= STAKE, || {
        "more than the allowance was spent".into()
    });
    for seed in noticed {
        let dice = Dice::new(*seed);
        if let Some(msg) = theft.thief_moves(&dice, &theft.ann, &WITH_WALLET, is_unsigned) {
            rights.check_offices(&theft.arena, is_rotation(&msg));
        }
        if dice.one_in(6) {
            theft.group_reacts(true);
            theft.arena.wait(WEEK, || {});
        }
    }
    for _ in 0..3 {
        theft.group_reacts(true);
        theft.arena.wait(Seconds::days(30), || {});
    }
    theft.ann_gets(&theft.new_phone, stake);
    rights.check_all(&theft.arena, spent);
    theft.arena.finish()
}

#[test]
fn a_majority_does_not_get_the_stake_of_a_member_who_has_a_plan_and_contests() {
    search(
        presets(),
        1,
        &["execute", "contest_recovery", "recover_with_code"],
        hostile_majority,
    );
}

pub(super) fn hostile_majority(preset: Preset, setup: &Dice, moves: &[u64]) -> Tale<String> {
    let theft = Theft::new(preset, setup, Side::Absent);
    let arena = &theft.arena;
    let theirs = &arena.outsiders[0];
    let end = Action::SettleRecovery {
        seat: ANN,
        wallet: None,
    };
    let start = Action::RecoverSeat {
        seat: ANN,
        wallet: theirs.wallet(),
    };
    let uphold = Action::SettleRecovery {
        seat: ANN,
        wallet: Some(theirs.wallet()),
    };
    let decisions = [
        vec![end.clone()],
        vec![start.clone()],
        vec![end, start],
        vec![uphold],
    ];
    let contest = || {
        theft.sends(&theft.ann, &ExecuteMsg::ContestRecovery {});
    };
    for seed in moves.iter().take(24) {
        let dice = Dice::new(*seed);
        match dice.below(8) {
            0 => {
                theft.code_names(dice.pick(&[&theft.ann, &theft.new_phone]));
            }
            1 | 2 => contest(),
            3 => arena.wait(WEEK, contest),
            _ => {
                let (_, msg) = arena.proposing(2, dice.pick(&decisions));
                if theft.sends(arena.coop.member(2), &msg) {
                    let proposal = arena.coop.group.proposal(arena.newest.get());
                    arena.honest.borrow_mut().insert(proposal.id);
                    arena.vote_all(&proposal, &[2, 3, 4, 5], true);
                    arena.execute(&proposal);
                }
            }
        }
        theft.sends(theirs, &ExecuteMsg::CompleteRecovery { seat: ANN });
    }
    contest();
    if theft.recovery().is_some() {
        theft.code_names(&theft.ann);
    }
    theft.ann_gets(&theft.ann, STAKE);
    arena.finish()
}
