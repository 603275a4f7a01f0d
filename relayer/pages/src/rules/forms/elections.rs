//! The form for the bylaws: elections, notice, secret ballots and delegates.

use folkmoot_api::action::{Action, ActionKind};
use folkmoot_api::bylaws::Bylaws;
use folkmoot_api::charter::Delegating;
use folkmoot_api::limits::MAX_DELEGATORS;
use folkmoot_api::msg::ProposalSpec;
use folkmoot_presets::officers;
use folkmoot_rules::{Ratio, Seconds};
use folkmoot_services::rules::Edit;
use folkmoot_services::rules::parse_share;

use super::draft::Draft;
use super::fields;
use crate::describe::status;
use crate::error::Refusal;
use crate::request::RequestContext;
use crate::ui::{Control, Form};

/// The longest notice or counting period that the contract accepts.
const MAX_DAYS: u64 = 90;
/// The kinds of decision that the bylaws form offers, besides any that the bylaws already name.
const KINDS: [ActionKind; 6] = [
    ActionKind::Statement,
    ActionKind::Spend,
    ActionKind::Seats,
    ActionKind::Documents,
    ActionKind::AmendCharter,
    ActionKind::Upgrade,
];

pub(crate) fn read(form: &mut Form<'_>, draft: &Draft<'_>) -> Option<Vec<Edit>> {
    let charter = &draft.rules.charter;
    let bylaws = draft.rules.bylaws.clone();
    let mut bylaws = bylaws.unwrap_or_else(|| officers::bylaws(charter, ""));
    let notice = days(form, "notice-days", bylaws.notice);
    read_switches(form, &mut bylaws);
    let option = (
        (),
        "yes".to_owned(),
        form.req.t("election-ballots-room"),
        draft.rules.elects_in_room(),
    );
    let in_room = !form.checkboxes("room-elections", [option]).is_empty();
    let handover = handover(form, draft);
    let ways = [
        (Delegating::Nowhere, "never"),
        (Delegating::InVotes, "votes"),
        (Delegating::Everywhere, "always"),
    ];
    form.first_folded = "rule-delegation";
    let delegation = fields::option(form, "rule-delegation", charter.delegation, &ways);
    let mut bylaws = read_rare_rules(form, bylaws)?;
    bylaws.notice = notice?;
    let mut edits = vec![
        Edit::Delegation(delegation?),
        Edit::Bylaws(bylaws),
        Edit::ElectInRoom(in_room),
    ];
    edits.extend(handover.filter(|_| in_room).map(Edit::Handover));
    Some(edits)
}

/// The style sheet shows this checkbox only with "We elect in the room". It starts ticked for a group that is choosing that.
fn handover(form: &mut Form<'_>, draft: &Draft<'_>) -> Option<bool> {
    if draft.needs_update() {
        return None;
    }
    let is_preset = draft.rules.has_handover() || !draft.rules.elects_in_room();
    let label = form.req.t("room-handover-yes");
    let option = ((), "yes".to_owned(), label, is_preset);
    Some(!form.checkboxes("room-handover", [option]).is_empty())
}

/// Names the standard ballot box in a group's first bylaws. This may deploy it at the host's expense.
pub(crate) async fn name_ballot_box(
    req: &RequestContext,
    spec: &mut ProposalSpec,
) -> Result<(), Refusal> {
    for action in &mut spec.actions {
        if let Action::AdoptBylaws(bylaws) = action
            && bylaws.ballot_box.is_empty()
        {
            req.services().wallet()?;
            bylaws.ballot_box = Box::pin(req.site.boxes.ensure()).await?;
        }
    }
    Ok(())
}

fn read_switches(form: &mut Form<'_>, bylaws: &mut Bylaws) {
    let switches = [
        ("elections", bylaws.secret_elections),
        ("upstream", bylaws.secret_upstream),
        ("recusal", bylaws.recusal),
    ];
    let switches = switches.map(|(name, is_on)| {
        (
            name,
            name.to_owned(),
            form.req.words.term("bylaw", name),
            is_on,
        )
    });
    let ticked = form.checkboxes("bylaw", switches);
    bylaws.secret_elections = ticked.contains(&"elections");
    bylaws.secret_upstream = ticked.contains(&"upstream");
    bylaws.recusal = ticked.contains(&"recusal");
}

fn read_rare_rules(form: &mut Form<'_>, old: Bylaws) -> Option<Bylaws> {
    form.preset("max-proxies", old.max_proxies);
    let max_proxies = form.number("max-proxies", 0..=MAX_DELEGATORS as u64);
    form.in_sentence("max-proxies");
    let counting = days(form, "counting-days", old.counting);
    let secret_on_demand = percent(form, "demand-percent", old.secret_on_demand, 0);
    let min_support = percent(form, "support-percent", Some(old.min_support), 1);
    let notice_for = kinds(form, "notice-for", &old.notice_for);
    let secret_for = kinds(form, "secret-for", &old.secret_for);
    Some(Bylaws {
        notice_for,
        counting: counting?,
        secret_for,
        secret_on_demand,
        min_support: min_support?,
        max_proxies: max_proxies?.try_into().ok()?,
        ..old
    })
}

fn days(form: &mut Form<'_>, name: &'static str, old: Seconds) -> Option<Seconds> {
    let period = fields::days(form, name, old, 1..=MAX_DAYS);
    form.in_sentence(name);
    period
}

/// A share such as a third stays exact unless the member changes it. 0 means none.
fn percent(
    form: &mut Form<'_>,
    name: &'static str,
    old: Option<Ratio>,
    least: u64,
) -> Option<Ratio> {
    let shown = old.map_or(0, |share| status::share_of(100, share));
    let exact = old
        .filter(|share| *share != Ratio::LEAST)
        .map(fields::format_share)
        .unwrap_or_default();
    let shown = exact
        .strip_suffix('%')
        .map_or_else(|| shown.to_string(), str::to_owned);
    form.preset(name, &shown);
    let typed = form.text(name);
    let is_whole = typed.parse::<u64>().is_ok();
    if !is_whole && parse_share(&typed).is_some_and(|share| share != Ratio::LEAST) {
        let words = &form.req.words;
        let share = form.field(name, Control::Number, |typed| match old {
            Some(old) if typed == shown => Ok(old),
            _ => fields::read_share(words, typed),
        });
        form.in_sentence(name);
        return share;
    }
    let percent = form.number(name, least..=100);
    form.in_sentence(name);
    match percent? {
        0 => None,
        _ if typed == shown => old,
        percent => Ratio::new(percent, 100).ok(),
    }
}

fn kinds(form: &mut Form<'_>, name: &'static str, old: &[ActionKind]) -> Vec<ActionKind> {
    let (words, others) = (
        &form.req.words,
        old.iter().filter(|kind| !KINDS.contains(kind)),
    );
    let all = KINDS.iter().chain(others);
    let mut chosen = form.checkboxes(
        name,
        all.map(|kind| {
            (
                *kind,
                kind.as_str().to_owned(),
                words.term("kind", kind.as_str()),
                old.contains(kind),
            )
        }),
    );
    // Another order alone must not count as a change.
    chosen.sort_by_key(|kind| {
        old.iter()
            .position(|listed| listed == kind)
            .unwrap_or(usize::MAX)
    });
    chosen
}
