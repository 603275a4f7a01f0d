//! The forms that create a committee, add to its budget and end it. Each words its own title.

use cosmwasm_std::Coin;
use folkmoot_api::action::Action;
use folkmoot_api::charter::{CharterSpec, Procedure};
use folkmoot_api::funding::NEW_SUBGROUP;
use folkmoot_api::limits::MAX_NAME;
use folkmoot_api::msg::{SeatSpec, SeatView, Standing, SubgroupSpec};
use folkmoot_journal::Group;
use folkmoot_presets::Setting;
use folkmoot_rules::{Rule, Seconds};
use folkmoot_services::committees;
use folkmoot_services::rules::{JointRule, ordinary_rule};
use folkmoot_words::say;

use crate::books::fund::{pool, round_note};
use crate::request::RequestContext;
use crate::rules::charter::amended;
use crate::ui::{Form, rfc3339};

const MEMBERS: &str = "committee";

/// Adds a form's fields, and returns the proposal's title and its actions.
pub(super) type Reader = fn(&mut Form<'_>, &Group) -> Option<(String, Vec<Action>)>;

pub(crate) fn reader(kind: &str) -> Option<Reader> {
    match kind {
        "committee" => Some(create),
        "top-up" => Some(top_up),
        "end-committee" => Some(end),
        _ => None,
    }
}

/// Warns that the site wouldn't serve another committee by itself.
pub(crate) fn caution(req: &RequestContext, parent: &Group, kind: &str) -> Option<String> {
    let limit = committees::MAX_SERVED;
    let is_full = kind == "committee" && parent.state.about.subgroups.len() >= limit;
    is_full.then(|| say!(req.words, "committee-too-many", limit = limit))
}

/// Says where a budget comes from while a round is running.
pub(crate) fn source_note(req: &RequestContext, parent: &Group, kind: &str) -> Option<String> {
    let note = round_note(req, parent).filter(|_| matches!(kind, "committee" | "top-up"))?;
    Some(if committees::returns_budgets(parent) {
        format!("{note} {}", req.t("committee-round-ends"))
    } else {
        req.t("committee-round-needs-update")
    })
}

fn create(form: &mut Form<'_>, parent: &Group) -> Option<(String, Vec<Action>)> {
    let req = form.req;
    let name = form.line("name", MAX_NAME);
    form.mark_public("public-field");
    let can_serve = |seat: &SeatView| req.can_serve(parent, seat);
    let members = form.any_seats(MEMBERS, parent, can_serve);
    if members.is_empty() {
        form.add_error(MEMBERS, req.t("fault-no-committee"));
    }
    let budget = match parent.joint_books() {
        Some(_) => None,
        None => form.optional(|form| amount(form, parent, "committee-budget")),
    };
    let cycle = if committees::returns_budgets(parent) && parent.joint_books().is_none() {
        pool(form, parent)
    } else {
        None
    };
    let sunset = form.optional(|form| form.date("committee-ends"));
    let name = name.filter(|_| !members.is_empty())?;
    let seats = members
        .iter()
        .filter_map(|seat| parent.state.seats.get(*seat));
    let seats = seats.map(|seat| SeatSpec {
        name: seat.name.clone(),
        holder: seat.holder.clone(),
        standing: Standing::Core,
        weight: None,
    });
    let title = say!(req.words, "committee-title-create", group = name.as_str());
    let mut committee = SubgroupSpec {
        name,
        charter: rules(parent, sunset),
        seats: seats.collect(),
        funds: budget.into_iter().collect(),
    };
    let from_round = (cycle.is_some() && !committee.funds.is_empty()).then(|| Action::Contribute {
        group: NEW_SUBGROUP.to_owned(),
        amount: std::mem::take(&mut committee.funds),
        cycle,
    });
    let mut actions = vec![Action::FoundSubgroup(Box::new(committee))];
    actions.extend(from_round);
    Some((title, actions))
}

/// Each member has one vote, and the parent's everyday rule decides everything.
fn rules(parent: &Group, sunset: Option<u64>) -> CharterSpec {
    let inherited = &parent.state.about.charter.charter;
    let rule = ordinary_rule(inherited).unwrap_or_else(Rule::majority);
    let mut charter = CharterSpec {
        sunset,
        group_accounts: inherited.group_accounts.clone(),
        trusted_code: inherited.trusted_code.clone(),
        ..Setting::default().plain(rule)
    };
    JointRule::Ordinary.apply(&mut charter);
    charter
}

fn amount(form: &mut Form<'_>, parent: &Group, field: &'static str) -> Option<Coin> {
    let coin = form.coin_in(field, parent)?;
    if coin.amount.is_zero() {
        form.add_error(field, form.req.t("fault-zero"));
    }
    Some(coin)
}

fn top_up(form: &mut Form<'_>, parent: &Group) -> Option<(String, Vec<Action>)> {
    let req = form.req;
    let open = committees::of(&req.chain, parent)
        .filter(|committee| committees::can_be_topped_up(committee, req.now()));
    let open: Vec<_> = open
        .map(|committee| committee.address().to_owned())
        .collect();
    let address = form.group_among(open.iter());
    let coin = amount(form, parent, "amount");
    let cycle = pool(form, parent);
    let committee = req.chain.group(&address?)?;
    let title = say!(
        req.words,
        "committee-title-top-up",
        group = committee.name()
    );
    let action = Action::Contribute {
        group: committee.address().to_owned(),
        amount: vec![coin?],
        cycle,
    };
    Some((title, vec![action]))
}

/// The suggested date is after the vote would close, because a group can't adopt an end that has passed.
fn end(form: &mut Form<'_>, committee: &Group) -> Option<(String, Vec<Action>)> {
    let req = form.req;
    let procedures = committee.state.about.charter.charter.procedures.iter();
    let vote = procedures.map(Procedure::whole_time).max();
    let earliest = Seconds::days(2).after(vote.unwrap_or(Seconds::ZERO).after(req.now()));
    form.preset(
        "committee-ends",
        rfc3339(earliest).split('T').next().unwrap_or_default(),
    );
    let sunset = form.date("committee-ends")?;
    let parent = committees::parent_of(&req.chain, committee);
    let action = amended(committee, |charter| {
        charter.sunset = Some(sunset);
        charter.heir = charter
            .heir
            .take()
            .or_else(|| Some(parent?.address().to_owned()));
        Some(())
    })?;
    let title = say!(
        req.words,
        "committee-title-end",
        day = req.words.full_date(sunset)
    );
    Some((title, vec![action]))
}
