//! The forms with which members pay in, commit, take money back, and start a funding round.

use cosmwasm_std::{Coin, Uint128};
use folkmoot_journal::Group;
use folkmoot_rules::Seconds;
use folkmoot_services::books::bank_account;
use folkmoot_services::books::funding::{self, StakeStep, WaitingStake};
use folkmoot_services::books::{self, Decision};
use folkmoot_services::permissions::Operation;
use folkmoot_words::say;

use super::own::ask_for_bank_details;
use crate::books::orders::{entry_summary, sign};
use crate::error::Refusal;
use crate::request::{Answer, Reply, RequestContext};
use crate::ui::{Control, Form, FormScreen, Page};
use crate::{paths, signing};

const CONFIRM: &str = "confirm-stake";
const CONTEST: &str = "contest-stake";
const DISCARD: &str = "discard-stake";
/// The length that the form suggests for a round.
const USUAL_ROUND: Seconds = Seconds::days(180);

pub(crate) async fn show(req: &RequestContext) -> Reply {
    let group = req.group()?;
    match req.segment("kind") {
        "pay-in" => pay_in(req, group).await,
        "record" => record(req, group).await,
        "commit" => commit(req, group).await,
        "take-back" => take_back(req, group).await,
        "round" => start_round(req, group).await,
        "accept" => accept(req, group).await,
        "waiting" => answer_waiting(req, group).await,
        _ => Err(Refusal::missing("no-such-path")),
    }
}

/// Shows a form, or leads to the signing page once it has given a step.
async fn finish(
    mut page: Page<'_>,
    group: &Group,
    mut form: Form<'_>,
    step: Option<StakeStep>,
    intro: Vec<String>,
) -> Reply {
    let req = page.req;
    if let Some(step) = form.submitted(step) {
        let order = funding::take_step(req.services(), group, &step);
        let name = format!("page-funding-{}", req.segment("kind"));
        let reply = sign(req, order, &name, form.summary()).await;
        page.attempt_form(&mut form, reply);
    }
    FormScreen::new(form).intro(intro).show_on(&mut page);
    page.finish()
}

/// Says when a stake counts. `usual` is the message for a stake that needs no vote.
fn when_it_counts(req: &RequestContext, group: &Group, denom: &str, usual: &str) -> String {
    let charter = &group.state.about.charter.charter;
    let needs_vote = |units: u64| charter.stake_needs_decision(&Coin::new(units, denom));
    if needs_vote(1) {
        req.t("funding-about-vote")
    } else if needs_vote(u64::MAX) {
        format!("{} {}", req.t(usual), req.t("funding-about-large"))
    } else {
        req.t(usual)
    }
}

async fn pay_in(req: &RequestContext, group: &Group) -> Reply {
    let denom = funding::take_back_limit(req.services(), group)?.denom;
    // A member without a vote is here to fund the group. A voter is more likely buying a share.
    let is_funder = !req.member_of(group)?.standing.is_core();
    let mut form = Form::new(req, "review");
    let amount = form.booked_amount(&denom);
    let commit = form.optional(|form| amount_or_zero(form, "for-round", &denom));
    form.describe_as(if is_funder {
        "for-round-all"
    } else {
        "for-round"
    });
    let mut page = Page::named(req, "funding-pay-in");
    if let Some(amount) = form.submitted(amount) {
        let commit = commit.unwrap_or(if is_funder { amount } else { 0 });
        let money = |units: u64| req.words.money(&Coin::new(units, &denom));
        let mut summary = vec![("amount", money(amount))];
        summary.extend((commit > 0).then(|| ("committed", money(commit))));
        let order = funding::take_step(req.services(), group, &StakeStep::PayIn { amount, commit });
        let reply = sign(req, order, "page-funding-pay-in", summary).await;
        page.attempt_form(&mut form, reply);
    }
    let intro = [
        req.t("funding-about-pay-in"),
        when_it_counts(req, group, &denom, "funding-about-counting"),
        req.t("funding-about-public"),
    ];
    let account = bank_account::pay_to(req.services(), group).await?;
    let pay_to = account.is_known.then(|| {
        let details = req.words.quoted(&account.text.replace('\n', ", "));
        say!(req.words, "group-account-pay-in", details = details)
    });
    FormScreen::new(form)
        .intro(intro)
        .intro(pay_to)
        .intro(account.warning)
        .show_on(&mut page);
    page.finish()
}

async fn record(req: &RequestContext, group: &Group) -> Reply {
    req.services().require(group, Operation::KeepBooks)?;
    let denom = funding::take_back_limit(req.services(), group)?.denom;
    let own = req.member_of(group)?.seat;
    let mut form = Form::new(req, "review");
    let member = form.seat(group, |seat| !seat.holder.is_group() && seat.seat != own);
    let amount = form.booked_amount(&denom);
    let step = member
        .zip(amount)
        .map(|(member, amount)| StakeStep::Record { member, amount });
    let page = Page::named(req, "funding-record");
    let intro = vec![
        req.t("funding-about-record"),
        when_it_counts(req, group, &denom, "funding-about-week"),
    ];
    finish(page, group, form, step, intro).await
}

async fn commit(req: &RequestContext, group: &Group) -> Reply {
    let free = funding::take_back_limit(req.services(), group)?;
    let mut form = Form::new(req, "review");
    let amount = amount_or_zero(&mut form, "amount", &free.denom);
    form.in_unit(req.words.denomination(&free.denom));
    let step = amount.map(|amount| StakeStep::Commit { amount });
    let about = say!(
        req.words,
        "funding-about-commit",
        amount = req.words.money(&free)
    );
    finish(
        Page::named(req, "funding-commit"),
        group,
        form,
        step,
        vec![about],
    )
    .await
}

async fn take_back(req: &RequestContext, group: &Group) -> Reply {
    let free = funding::take_back_limit(req.services(), group)?;
    let mut form = Form::new(req, "review");
    let amount = form.booked_amount(&free.denom);
    let step = amount.map(|amount| StakeStep::TakeBack { amount });
    let mut page = Page::named(req, "funding-take-back");
    ask_for_bank_details(&mut page, group).await;
    let about = say!(
        req.words,
        "funding-about-take-back",
        amount = req.words.money(&free)
    );
    finish(page, group, form, step, vec![about]).await
}

/// An amount that may be zero, in the smallest unit.
fn amount_or_zero(form: &mut Form<'_>, name: &'static str, denom: &str) -> Option<u64> {
    let req = form.req;
    form.field(name, Control::Number, |text| {
        let amount = req.words.parse_coin(text, denom)?.amount;
        let units = Uint128::try_from(amount).ok();
        let units = units.and_then(|units| u64::try_from(units.u128()).ok());
        units.ok_or_else(|| req.t("fault-amount-large"))
    })
}

async fn start_round(req: &RequestContext, group: &Group) -> Reply {
    let cx = req.services();
    let usual_end = USUAL_ROUND.after(req.now());
    let mut form = Form::new(req, "review");
    form.preset("ends-on", books::date_of(cx, usual_end));
    let ends_at = form.date("ends-on");
    let decision = Decision::StartRound {
        ends_at: ends_at.unwrap_or(usual_end),
    };
    propose(req, group, form, decision, "funding-round").await
}

async fn accept(req: &RequestContext, group: &Group) -> Reply {
    let member = req.query_param("member").parse();
    let member = member.map_err(|_| Refusal::missing("not-waiting"))?;
    let form = Form::new(req, "review");
    propose(
        req,
        group,
        form,
        Decision::AcceptStake { member },
        "funding-accept",
    )
    .await
}

async fn propose(
    req: &RequestContext,
    group: &Group,
    form: Form<'_>,
    decision: Decision,
    name: &str,
) -> Reply {
    let cx = req.services();
    let spec = books::decision(cx, group, decision).await?;
    let mut page = Page::named(req, name);
    let mut intro = vec![req.words.foreign(&spec.title)];
    for action in &spec.actions {
        intro.extend(books::consequences(cx, group, action));
    }
    signing::warn_unless_proposer(&mut page, group);
    if let Some(spec) = form.submitted(Some(spec)) {
        page.attempt(signing::propose(req, group, spec).await);
    }
    FormScreen::new(form).intro(intro).show_on(&mut page);
    page.finish()
}

/// The ID names the block too, so that a form from an old page doesn't act on a later stake.
fn waiting_id(stake: &WaitingStake) -> String {
    format!("{}-{}", stake.member, stake.height)
}

/// Returns a form with a button for each step that the visitor can take, if there is any.
pub(super) fn waiting_form<'a>(
    req: &'a RequestContext,
    group: &Group,
    stake: &WaitingStake,
) -> Option<Form<'a>> {
    let steps = [
        (CONFIRM, stake.may_confirm),
        (CONTEST, stake.may_contest),
        (DISCARD, stake.may_discard),
    ];
    let mut names = steps
        .into_iter()
        .filter_map(|(name, is_allowed)| is_allowed.then_some(name));
    let mut form = Form::about(req, names.next()?, waiting_id(stake));
    for name in names {
        form.button(name);
    }
    form.post_to(paths::below(group.address(), "funding/waiting"));
    Some(form)
}

async fn answer_waiting(req: &RequestContext, group: &Group) -> Reply {
    let cx = req.services();
    let form = req.form_value("form");
    let names = [CONFIRM, CONTEST, DISCARD];
    let Some((first, id)) = names
        .into_iter()
        .find_map(|name| Some((name, form.strip_prefix(name)?)))
    else {
        return Ok(Answer::redirect(paths::below(group.address(), "treasury")));
    };
    cx.require(group, Operation::ContestStake)?;
    let mut all = funding::waiting_stakes(cx, group).into_iter();
    let stake = all.find(|stake| waiting_id(stake) == id);
    let stake = stake.ok_or_else(|| Refusal::missing("not-waiting"))?;
    let pressed = names
        .into_iter()
        .find(|name| *name == req.form_value("button"));
    let name = pressed.unwrap_or(first);
    let member = stake.member;
    let step = match name {
        CONFIRM => StakeStep::Confirm { member },
        CONTEST => StakeStep::Contest { member },
        _ => StakeStep::Discard { member },
    };
    let summary = entry_summary(req, &stake.money.coin(), &[stake.heading]);
    let order = funding::take_step(cx, group, &step);
    sign(req, order, &format!("submit-{name}"), summary).await
}
