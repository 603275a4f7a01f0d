//! Lets a co-op say, in its proposal to join a federation, who casts its vote there.

use folkmoot_api::action::Action;
use folkmoot_api::charter::{Filling, Role, Round};
use folkmoot_api::msg::{ProposalSpec, Text};
use folkmoot_api::special_rules::{SpecialRule, Topic};
use folkmoot_journal::Group;
use folkmoot_presets::officers::{self, BOARD};
use folkmoot_protocol::site_api::ventures::CoopVoter;
use folkmoot_rules::{Rule, SeatId};
use folkmoot_words::say;

use crate::base::context::Context;
use crate::base::error::Error;
use crate::governance::rules::{self, Edit, Rulebook};
use crate::governance::ventures::can_represent;
use crate::links::ventures::plan::Plan;

/// Returns the answers that a co-op can give. A co-op without a board can't choose one.
pub fn options(cx: Context<'_>, plan: &Plan, coop: &Group) -> Vec<CoopVoter> {
    let mut all = vec![CoopVoter::Members];
    if plan.federation.is_some() && cx.member_of(coop).is_ok_and(can_represent) {
        let board = coop.state.about.charter.charter.role(BOARD);
        let has_board = board.is_some_and(|role| role.filling == Filling::Decision)
            && !coop.holders_of(BOARD, cx.now()).is_empty();
        all.extend(has_board.then_some(CoopVoter::Board));
        all.push(CoopVoter::Representative);
    }
    all
}

/// Adds the answer to a proposal that joins. The representative is the caller by default.
pub fn add_to_joining(
    cx: Context<'_>,
    plan: &Plan,
    coop: &Group,
    (voter, representative): (CoopVoter, Option<SeatId>),
    joining: &mut ProposalSpec,
) -> Result<(), Error> {
    if !options(cx, plan, coop).contains(&voter) {
        return Err(Error::invalid("voter-unavailable").because(voter.as_str()));
    }
    let join = joining.actions.iter().find_map(|action| match action {
        Action::Join { group, lead_time } => Some((group.clone(), *lead_time)),
        _ => None,
    });
    let Some((federation, period)) = join.filter(|_| voter != CoopVoter::Members) else {
        return Ok(());
    };
    let current = Rulebook::of(coop);
    let (mut edits, mut appointment) = (Vec::new(), None);
    let mut office = BOARD.to_owned();
    if voter == CoopVoter::Representative {
        let role = new_office(cx, &current);
        office.clone_from(&role.name);
        edits.push(Edit::Role {
            role,
            holdover: false,
        });
        appointment = Some(Action::Appoint {
            seat: representative.unwrap_or(cx.member_of(coop)?.seat),
            role: Some(office.clone()),
            apprentice: false,
        });
    }
    edits.push(Edit::SpecialRule(SpecialRule::for_office(
        current.free_name(&office),
        office,
        vec![Topic::JointVote(federation)],
        Round::new(Rule::majority(), period),
    )));
    let (next, _) = current.edited(&edits);
    joining.actions.extend(rules::actions(cx, coop, &next)?);
    joining.actions.extend(appointment);
    if let Text::Stored(text) = &mut joining.text {
        let answer = cx.words.term("federation-text-voter", voter.as_str());
        *text = format!("{text}\n\n{answer}");
    }
    Ok(())
}

/// It has no term, or the vote would return to all the members after a year without anybody deciding that.
fn new_office(cx: Context<'_>, rules: &Rulebook) -> Role {
    let wanted = say!(cx.words, "federation-voter-office");
    let numbered = (2..=u32::MAX).map(|number| format!("{wanted} {number}"));
    let mut names = std::iter::once(wanted.clone()).chain(numbered);
    let name = names.find(|name| rules.charter.role(name).is_none());
    Role {
        duties: say!(cx.words, "federation-voter-duties"),
        term: None,
        ..officers::office(&name.unwrap_or_default())
    }
}
