//! The screen on which members follow their board and officers: the powers, what is left of the limits, and the decisions.

use askama::Template;
use folkmoot_api::special_rules::{OfficeView, SpecialRule, Topic};
use folkmoot_journal::Group;
use folkmoot_services::deciding::offices;
use folkmoot_services::groups::state;
use folkmoot_words::{Words, say};

use crate::describe::{cards, status};
use crate::request::{Reply, RequestContext};
use crate::ui::{Buttons, EmptyState, Icon, Page, Pager, ProposalCard};

#[derive(Template)]
#[template(path = "screens/board.html")]
struct Screen<'a> {
    req: &'a RequestContext,
    powers: Vec<Powers>,
    links: Buttons,
    decisions: Vec<ProposalCard>,
    pager: Pager,
    empty: EmptyState,
}

/// An office's powers under one rule.
struct Powers {
    office: String,
    holders: String,
    inability: Option<String>,
    topics: Vec<String>,
    /// The name of each limit, and what is left of it.
    limits: Vec<(String, String)>,
    vote: String,
}

pub(crate) async fn show(req: &RequestContext) -> Reply {
    let group = req.group()?;
    let mut page = Page::named(req, "board");
    let proposals = group.proposals().rev();
    let decisions = proposals.filter(|proposal| offices::office_of(proposal).is_some());
    let decisions: Vec<_> = decisions.take(page.rows_needed("proposals")).collect();
    let columns = ["proposal", "role", "status", "since"];
    page.export("proposals", columns, decisions.clone(), |proposal| {
        let office = offices::office_of(proposal).unwrap_or_default();
        [
            req.proposal_link(group, proposal),
            req.words.preset_label(office).into(),
            status::cell(req, group, proposal),
            req.instant(proposal.view.opened_at),
        ]
    });
    let (shown, pager) = page.paginate_lazily("proposals", decisions);
    state::load_in(req.services(), group, &shown).await?;
    let card = |proposal| cards::proposal(req, group, proposal);
    let powers = offices::all(group).map(|(rule, office)| Powers::new(req, group, rule, office));
    let links = ["roles", "charter"].map(|name| req.page_link(group, name));
    page.screen(&Screen {
        req,
        powers: powers.collect(),
        links: Buttons::new(links.into_iter().flatten()),
        decisions: shown.into_iter().map(card).collect(),
        pager,
        empty: EmptyState {
            icon: Icon::Vote,
            text: req.t("board-no-decisions"),
            action: None,
        },
    });
    page.finish()
}

impl Powers {
    fn new(req: &RequestContext, group: &Group, rule: &SpecialRule, office: &OfficeView) -> Self {
        let words = &req.words;
        let mut holders = group.holders_of(&office.office, req.now());
        holders.sort_unstable();
        Self {
            office: words.preset_label(&office.office),
            holders: if holders.is_empty() {
                req.t("board-vacant")
            } else {
                status::names(req, group, &holders)
            },
            inability: offices::inability(words, office),
            topics: rule
                .topics
                .iter()
                .map(|topic| power(words, topic))
                .collect(),
            limits: limits(req, group, rule, office),
            vote: words.rule(&rule.round.rule),
        }
    }
}

fn power(words: &Words, topic: &Topic) -> String {
    let name = words.topic(topic);
    let Topic::Pay { each, total } = topic else {
        return name;
    };
    let limits = say!(
        words,
        "power-pay",
        each = words.money(each),
        total = words.money(&total.amount),
        time = words.time(total.period)
    );
    format!("{name}. {limits}")
}

fn limits(
    req: &RequestContext,
    group: &Group,
    rule: &SpecialRule,
    office: &OfficeView,
) -> Vec<(String, String)> {
    let words = &req.words;
    let remainder = |left: String, whole: String, until: Option<u64>| {
        let key = until.map_or("money-left", |_| "money-left-until");
        let day = until.map(|at| words.day(at, req.now())).unwrap_or_default();
        say!(words, key, left = left, whole = whole, day = day)
    };
    let left = offices::left(group, rule, office);
    let mut limits = Vec::new();
    if let Some((money, (_, total))) = left.money.as_ref().zip(rule.payment_limits()) {
        let text = remainder(
            words.money(money),
            words.money(&total.amount),
            left.money_until,
        );
        limits.push((req.t("board-payments"), text));
    }
    for (key, count) in [
        ("board-admissions", left.admissions),
        ("board-removals", left.removals),
    ] {
        if let Some(count) = count {
            let whole = rule.people_per_year.to_string();
            limits.push((
                req.t(key),
                remainder(count.to_string(), whole, left.people_until),
            ));
        }
    }
    limits
}
