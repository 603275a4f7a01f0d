//! Sums up a proposal with several actions as one decision: joining a joint group, sharing resources or filling roles.
//!
//! Each line comes from an action. An action that isn't recognised exactly is left to be shown in full.

use askama::Template;
use cosmwasm_std::Coin;
use folkmoot_api::action::Action;
use folkmoot_api::document::{DocumentKind, DocumentSpec};
use folkmoot_api::reserved::{is_payment_limit, payment_limit};
use folkmoot_commons::Money;
use folkmoot_journal::Group;
use folkmoot_rules::{Base, Rule, SeatId};
use folkmoot_services::books;
use folkmoot_words::say;

use super::joint_rules;
use crate::describe::holders;
use crate::request::RequestContext;
use crate::ui::{Facts, Text};

#[derive(Default, Template)]
#[template(path = "components/summary.html")]
pub(super) struct Summary {
    lead: Option<String>,
    shares: Vec<Share>,
    facts: Facts,
    /// A line for each role, if the proposal fills roles.
    pub(super) holders: Vec<String>,
    /// The positions of the actions that the summary covers.
    pub(super) covered: Vec<usize>,
    /// The notes about those actions that `shares` replaces.
    pub(super) replaced_notes: Vec<String>,
}

impl askama::filters::HtmlSafe for Summary {}

struct Share {
    group: String,
    amount: String,
    fraction: String,
}

struct Builder<'a> {
    req: &'a RequestContext,
    group: &'a Group,
    /// The group that the proposal joins, once its action has been read.
    joint: Option<&'a Group>,
    /// Whether the actions have yet to be executed. The joint group's terms may have changed otherwise.
    is_pending: bool,
    summary: Summary,
}

impl Summary {
    /// Returns `None` for any other kind of proposal.
    pub(super) fn of(
        req: &RequestContext,
        address: &str,
        actions: &[Action],
        is_pending: bool,
    ) -> Option<Self> {
        let joins = |action: &Action| matches!(action, Action::Join { .. });
        let group = req.model.group(address)?;
        let starts_sharing = |action: &Action| match action {
            Action::AdoptDocument(document) => Sharing::find(req, group, document).is_some(),
            _ => false,
        };
        if !actions.iter().any(joins) && !actions.iter().any(starts_sharing) {
            let (holders, covered) = holders::summary(req, group, actions, is_pending)?;
            return Some(Self {
                holders,
                covered,
                ..Self::default()
            });
        }
        let mut builder = Builder {
            req,
            group,
            joint: None,
            is_pending,
            summary: Self::default(),
        };
        for (position, action) in actions.iter().enumerate() {
            if builder.add(action).is_some() {
                builder.summary.covered.push(position);
            }
        }
        Some(builder.summary)
    }
}

impl Builder<'_> {
    /// Returns `None`, and adds nothing, if the action isn't recognised.
    fn add(&mut self, action: &Action) -> Option<()> {
        match action {
            Action::Join { group, .. } if self.joint.is_none() => self.add_joining(group)?,
            Action::PayShare { group, amount } => {
                let joint = self.joint.filter(|joint| joint.address() == group)?;
                self.add_share(joint, action, amount)?;
            }
            Action::Appoint {
                seat,
                role: None,
                apprentice: false,
            } => {
                let name = self.req.member_name(self.group, *seat);
                self.row("summary-representative", name.into());
            }
            Action::AdoptDocument(document) if is_payment_limit(&document.kind) => {
                let limit = payment_limit(&document.uri)?;
                let words = &self.req.words;
                let amount = words.money(&limit.amount);
                let time = words.time(limit.period);
                let value = say!(words, "summary-paying-limit", amount = amount, time = time);
                self.row("summary-paying", value.into());
            }
            Action::AdoptDocument(document) => {
                self.add_sharing(&Sharing::find(self.req, self.group, document)?);
            }
            _ => return None,
        }
        Some(())
    }

    fn row(&mut self, key: &str, value: Text) {
        self.summary.facts.0.push((self.req.t(key), value));
    }

    fn add_joining(&mut self, address: &str) -> Option<()> {
        let req = self.req;
        let joint = req.chain.group(address)?;
        // Without an invitation, only the address says which group this is.
        joint.state.seats.last_of(self.group.address())?;
        self.joint = Some(joint);
        let name = req.group_label(joint);
        self.summary.lead = Some(say!(req.words, "forming-title-join", group = name));
        if !self.is_pending {
            return Some(());
        }
        if let Some(mut rules) = joint_rules::link(req, self.group.address(), address) {
            if needs_both(joint) {
                rules.text = req.t("summary-both-agree");
            }
            self.row("page-proposals", rules);
        }
        if let Some(books) = joint.joint_books() {
            let holder = req.group_link(&books.account_holder).text;
            self.row("summary-account", holder.into());
        }
        Some(())
    }

    fn add_share(&mut self, joint: &Group, action: &Action, amount: &Coin) -> Option<()> {
        let req = self.req;
        let words = &req.words;
        // The fractions allow for one share only.
        if !self.summary.shares.is_empty() {
            return None;
        }
        let cx = req.services();
        let founding = books::founding_shares(cx, joint, self.group, amount);
        let Some(shares) = founding.filter(|_| self.is_pending) else {
            self.row("summary-share", words.money(amount).into());
            return Some(());
        };
        for share in shares {
            self.summary.shares.push(Share {
                group: req.group_link(&share.group).text,
                amount: words.money(&share.amount),
                fraction: say!(words, "summary-fraction", fraction = share.fraction),
            });
        }
        self.summary.replaced_notes = books::consequences(cx, self.group, action);
        self.row("summary-due", req.say("summary-once-agreed"));
        Some(())
    }

    fn add_sharing(&mut self, sharing: &Sharing) {
        let req = self.req;
        let words = &req.words;
        let value = match sharing.limit {
            Some(Money { cents, currency }) => {
                let amount = words.price(cents, currency.decimals(), currency.into());
                say!(words, "summary-booking-limit", amount = amount)
            }
            None => req.t("summary-booking-vote"),
        };
        self.row("page-commons", value.into());
        if !sharing.stewards.is_empty() {
            let names = sharing.stewards.iter();
            let names = names.map(|seat| req.member_name(self.group, SeatId(*seat)));
            self.row("summary-steward", words.list(names).into());
        }
    }
}

/// Whether a joint group has two equal partners, and neither can pass any proposal alone.
fn needs_both(joint: &Group) -> bool {
    let seats = joint.state.seats.iter();
    let seats: Vec<_> = seats.filter(|seat| seat.left_at.is_none()).collect();
    let [first, second] = seats[..] else {
        return false;
    };
    let mut procedures = joint.state.about.charter.charter.procedures.iter();
    let needs_two = |rule: Rule| match rule {
        Rule::Threshold(rule) if rule.base != Base::Eligible => false,
        Rule::Threshold(rule) if rule.strict => !rule.threshold.exceeded_by(1, 2),
        Rule::Threshold(rule) => !rule.threshold.reached_by(1, 2),
        Rule::Consent(_) => false,
    };
    first.weight == second.weight
        && procedures.all(|procedure| {
            !procedure.electorate.is_office()
                && procedure.round().is_some_and(|round| needs_two(round.rule))
        })
}

/// The terms on which a group starts to share resources. The chain has only their hash.
struct Sharing {
    /// The most that a booking can cost without a vote.
    limit: Option<Money>,
    /// Empty once the terms are adopted, because they may have been changed since.
    stewards: Vec<u32>,
}

impl Sharing {
    /// Returns `None` unless the document has the hash of these terms, and the visitor belongs to the group.
    fn find(req: &RequestContext, group: &Group, document: &DocumentSpec) -> Option<Self> {
        let DocumentKind::Other(name) = &document.kind else {
            return None;
        };
        let id = document.uri.rsplit_once("/commons/")?.1.parse().ok()?;
        let hub = req.site.commons().filter(|_| req.belongs_to(group))?;
        let hash = document.sha256.to_hex();
        hub.read(|state| {
            let aggregate = state.get(id)?;
            let cooperative = aggregate.cooperative()?;
            let registration = &cooperative.registration;
            if registration.group != group.address() {
                return None;
            }
            if let Some(proof) = aggregate.head.proofs.first() {
                return (proof.document == *name && proof.sha256 == hash).then_some(Self {
                    limit: *cooperative.mandates.first()?,
                    stewards: Vec::new(),
                });
            }
            let motion = aggregate.head.motion.as_deref()?;
            let terms = &registration.arrangements;
            let is_cited = motion.document == *name && motion.sha256 == hash;
            (is_cited && terms.server == req.site.settings.origin).then(|| Self {
                limit: terms.mandate,
                stewards: terms.stewards.clone(),
            })
        })
    }
}
