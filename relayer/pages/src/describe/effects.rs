//! Describes a proposal's effects and costs.

mod folding;
mod joint_rules;
mod members;
mod plain;
mod planned;
mod summary;

use askama::Template;
use folkmoot_api::action::Action;
use folkmoot_api::books::is_booked;
use folkmoot_api::charter::CharterSpec;
use folkmoot_api::document::{DocumentKind, DocumentSpec};
use folkmoot_api::invitation::BatchSpec;
use folkmoot_api::reserved::{is_about_federation, is_name, is_payment_limit};
use folkmoot_commons::Motion;
use folkmoot_journal::{Group, Proposal};
use folkmoot_rules::{ProposalId, Status};
use folkmoot_services::deciding::offices::is_outdated;
use folkmoot_services::invitations::{about_list, hands_over_register};
use folkmoot_services::rules::Rulebook;
use folkmoot_services::{books, group_names};
use folkmoot_words::say;

use self::summary::Summary;
use super::description::Description;
use super::diff::Changes;
use super::new_members::{admission, founding_members};
use super::spending::what_is_left;
use super::{invited_names, receipts, recovery, review_state, status};
use crate::paths;
use crate::request::RequestContext;
use crate::ui::{Rules, Sentence, Text};

#[derive(Template)]
#[template(path = "components/effects.html")]
pub(crate) struct Effects<'a> {
    req: &'a RequestContext,
    heading: Option<String>,
    /// Who leaves and who stays in each role. This comes first, because a handover can have 20 actions.
    holders: Vec<String>,
    summary: Option<Summary>,
    /// Whether the summary is shown, in place of the actions that it covers.
    is_summarised: bool,
    actions: Vec<Effect<'a>>,
    notes: Vec<Text>,
    /// The full text of the notes whose addresses are folded away, and of the actions that the summary covers.
    exact_notes: Vec<Text>,
    /// False if the page or the enclosing effects have the fold for verifying.
    has_verify_fold: bool,
    /// Whether addresses are folded away. They are shown to a member who may sign for them.
    folds_addresses: bool,
    /// Whether the answer to a poll can replace these effects. A page has at most one such element.
    is_live: bool,
    /// Whether these effects are that replacement.
    is_update: bool,
}

impl askama::filters::HtmlSafe for Effects<'_> {}

/// One action of a proposal.
#[derive(Default)]
struct Effect<'a> {
    summary: String,
    /// Whether the summary only says that the proposal has no actions.
    is_statement: bool,
    /// The address of a payee who has no seat in the paying group.
    address: Option<String>,
    /// The full sentence, if the summary leaves out a key or a hash.
    exact: Option<String>,
    changes: Option<Changes>,
    details: Vec<Text>,
    receipt: Option<receipts::Photo>,
    /// The founding members of a subgroup.
    members: Vec<Sentence>,
    /// The proposal that this action makes in a joint group.
    proposes: Option<(Description, Effects<'a>)>,
    rules: Option<Rules>,
}

impl<'a> Effects<'a> {
    /// A mirror has the effects of its original.
    pub(crate) fn of(req: &'a RequestContext, group: &Group, proposal: &Proposal) -> Self {
        let model = req.model_with_original(group, proposal);
        let words = &req.words;
        let original = model.original(group, proposal);
        let Some(((home, original), (_, content))) = original.zip(model.content(group, proposal))
        else {
            let hash = proposal.view.content_hash.to_hex();
            return Self {
                actions: Vec::new(),
                notes: vec![warning(say!(words, "original-unknown", hash = hash))],
                ..Self::listing(req, group.address(), &[])
            };
        };
        let has_left = req.model.group(home.address()).is_none();
        let mut effects = if original.view.status.is_final() || has_left || is_outdated(original) {
            Self::listing(req, home.address(), &content.actions)
        } else {
            Self::proposed(req, home, &content.actions)
        };
        effects.heading = Some(req.t(match status::election(original) {
            Some(_) => "election-decides",
            None if status::may_yet_pass(original) => "if-it-passes",
            None => "what-was-proposed",
        }));
        if proposal.mirrors().is_some() {
            let name = words.foreign(home.name());
            (effects.notes).push(say!(words, "done-in-joint-group", group = name).into());
        }
        if original.view.status == Status::Executed {
            (effects.notes).extend(recovery::pending(req, home, &content.actions));
        }
        effects
    }

    /// Like [`Self::of`], for the proposal's own page.
    pub(crate) fn live(req: &'a RequestContext, group: &Group, proposal: &Proposal) -> Self {
        Self {
            is_live: true,
            ..Self::of(req, group, proposal)
        }
    }

    /// Returns the replacement for [`Self::live`] once there is a result. An earlier one would close the details that a
    /// voter is reading.
    pub(crate) fn update(
        req: &'a RequestContext,
        group: &Group,
        proposal: &Proposal,
    ) -> Option<Self> {
        let (_, original) = req.model.original(group, proposal)?;
        if status::may_yet_pass(original) {
            return None;
        }
        let mut effects = Self::live(req, group, proposal);
        effects.is_update = true;
        effects.has_verify_fold = false;
        effects.fold_addresses();
        effects.summarise();
        Some(effects)
    }

    /// Describes actions that haven't been executed, with what they would leave in the group's funds.
    pub(super) fn proposed(req: &'a RequestContext, group: &Group, actions: &[Action]) -> Self {
        let words = req.words.within(group.address());
        let departures = (actions.iter())
            .filter_map(|action| group.state.seats.departure(action))
            .map(|one| warning(words.departure(one.seat, &one.coins, one.address.as_deref())));
        let departures = departures.chain(super::conflicts::in_books(req, group, actions));
        Self {
            heading: Some(req.t(match actions {
                [Action::Elect(_)] => "election-decides",
                _ => "if-it-passes",
            })),
            summary: Summary::of(req, group.address(), actions, true),
            holders: super::holders::notes(req, group, actions),
            notes: (departures.chain(what_is_left(req, group, actions)))
                .chain(super::partners::notes(req, group, actions))
                .chain(super::open_payments::notes(req, actions))
                .chain(super::conflicts::warnings(req, group, actions))
                .collect(),
            ..Self::listing(req, group.address(), actions)
        }
    }

    fn listing(req: &'a RequestContext, group: &str, actions: &[Action]) -> Self {
        let statement = actions.is_empty().then(|| Effect {
            summary: req.t("is-a-statement"),
            is_statement: true,
            ..Effect::default()
        });
        let effects = actions.iter().map(|one| Effect::new(req, group, one));
        Self {
            req,
            heading: None,
            holders: Vec::new(),
            summary: Summary::of(req, group, actions, false),
            is_summarised: false,
            actions: effects.chain(statement).collect(),
            notes: Vec::new(),
            exact_notes: Vec::new(),
            has_verify_fold: true,
            folds_addresses: false,
            is_live: false,
            is_update: false,
        }
    }
}

impl<'a> Effect<'a> {
    fn new(req: &'a RequestContext, group: &str, action: &Action) -> Self {
        let (model, words) = (&req.model, req.words.within(group));
        let mut effect = Self::payment(req, group, action)
            .or_else(|| Self::of_bylaws(req, group, action))
            .unwrap_or_else(|| Self {
                summary: invited_names::appointment(req, group, action)
                    .unwrap_or_else(|| words.action_summary(action)),
                ..Self::default()
            });
        match action {
            Action::AmendCharter { version, charter } => {
                let about = model.group(group).map(|group| &group.state.about);
                let before = about.and_then(|about| about.charter_of(*version));
                effect.changes = before.map(|old| Changes::of_charter(&req.words, old, charter));
                effect.rules = Some(amended_rules(req, group, *version, charter));
            }
            Action::ChangeRules { .. } | Action::ChangeBylaws(_) => {
                let (summary, changes) = Changes::named(&words, model.group(group), action);
                effect.summary = summary;
                effect.changes = Some(changes);
            }
            Action::ProposeUpstream { group, proposal } => {
                let effects = Effects::nested(req, group, &proposal.actions);
                effect.proposes = Some((Description::quoted(req, &proposal.text), effects));
            }
            Action::AmendMotion { wording, .. } => {
                let effects = Effects::nested(req, group, &wording.actions);
                effect.proposes = Some((Description::quoted(req, &wording.text), effects));
            }
            Action::FoundSubgroup(subgroup) => {
                effect.members = founding_members(req, &subgroup.seats);
                if let Some(end) = subgroup.charter.sunset {
                    let note = say!(words, "committee-ends", day = words.full_date(end));
                    effect.details.push(note.into());
                }
                effect.rules = Some(Rules::new(&req.words, &subgroup.charter));
            }
            Action::AdoptDocument(document) => effect.describe_document(req, group, document),
            Action::AdmitSeat { seat } => {
                if let Some(summary) = admission(&words, seat) {
                    effect.shorten(summary);
                }
            }
            Action::BecomeHouse { .. } | Action::AppointHouse { .. } => {
                if let Some((summary, details)) = review_state::describe(&words, action) {
                    effect.shorten(summary);
                    effect.details = details;
                }
            }
            Action::DismissHouse { .. } | Action::WithdrawUpstream { .. } => {
                if let Some((summary, details)) = super::other_sites::effect(req, group, action) {
                    (effect.summary, effect.details) = (summary, details);
                }
            }
            Action::Join { group: joint, .. } => {
                effect.details.extend(joint_rules::link(req, group, joint))
            }
            Action::Veto {
                group, proposal, ..
            } => {
                effect.describe_veto(req, group, *proposal);
            }
            _ => effect.describe_members(req, &words, group, action),
        }
        effect.name_groups(req, group);
        if effect.proposes.is_some() {
            effect.fold_summary(req);
        }
        effect
    }

    /// Links to the decision that a veto would stop, and says what that decision does.
    fn describe_veto(&mut self, req: &RequestContext, team: &str, id: ProposalId) {
        let Some(team) = req.model.group(team) else {
            return;
        };
        let Some(decision) = team.proposal(id) else {
            return;
        };
        self.details.push(req.proposal_link(team, decision));
        // Two proposed vetoes could name each other.
        if decision.content.veto().is_none() {
            let effects = Effects::listing(req, team.address(), &decision.content.actions);
            let summaries = effects.actions.into_iter().map(|effect| effect.summary);
            self.details.extend(summaries.map(Text::from));
        }
    }

    fn describe_document(&mut self, req: &RequestContext, group: &str, document: &DocumentSpec) {
        let kind = &document.kind;
        if is_payment_limit(kind)
            || is_about_federation(kind)
            || is_name(kind, &document.title, &document.uri)
        {
            return;
        }
        let words = &req.words;
        let answers = document.answers.iter();
        self.details = answers.map(|one| words.answer(one).into()).collect();
        let origin = &req.site.settings.origin;
        let uri = super::other_sites::document_uri(req, group, &document.uri);
        let uri = &req.site.current_link(&uri);
        let upload = paths::document(group, &document.sha256.to_hex());
        if uri.ends_with(&upload) {
            let link = req.link("download-document", upload);
            self.details.extend(req.model.group(group).map(|_| link));
        } else if uri.starts_with(&format!("{origin}/commons/")) {
            self.details.push(req.link("read-full-text", uri));
        } else if *uri != paths::documents(origin, group) {
            self.details.push(Text::uri(uri));
        }
        let (kind, title) = (
            words.document(&document.kind),
            words.quoted(&document.title),
        );
        self.shorten(match document.kind {
            DocumentKind::Other(ref name) if name.starts_with(Motion::PREFIX) => {
                req.t("adopt-terms")
            }
            DocumentKind::Other(ref name) if *name == document.title => {
                say!(words, "adopt-document", title = title)
            }
            _ => say!(words, "adopt-document-as", title = title, kind = kind),
        });
    }

    fn describe_batch(
        &mut self,
        req: &RequestContext,
        group: &str,
        spec: &BatchSpec,
        inviter: &str,
    ) {
        let words = &req.words;
        self.summary = say!(
            words,
            "invite-summary",
            count = spec.count,
            inviter = inviter
        );
        let standing = if spec.voting {
            "invitees-vote"
        } else {
            "invitees-do-not-vote"
        };
        self.details.push(req.t(standing).into());
        let about = about_list(req.services(), group, &spec.list);
        self.details.extend(about.into_iter().map(Text::from));
        if (req.any_group(group)).is_some_and(|group| hands_over_register(group, spec, req.now())) {
            let note = say!(words, "invite-hands-over-register", inviter = inviter);
            self.details.push(note.into());
        }
        self.details
            .extend(invited_names::summary(req, group, spec));
    }

    /// Describes bylaws, an appointment of tellers or an election.
    fn of_bylaws(req: &RequestContext, group: &str, action: &Action) -> Option<Self> {
        let (words, group, mut effect) = (&req.words, req.any_group(group)?, Self::default());
        effect.summary = match action {
            Action::AdoptBylaws(bylaws) => {
                effect.details = words.bylaws(bylaws).into_iter().map(Text::from).collect();
                effect.exact = Some(say!(
                    words,
                    "bylaws-box",
                    address = words.foreign(&bylaws.ballot_box)
                ));
                req.t("bylaws-summary")
            }
            Action::AppointTellers(tellers) => {
                let (names, count) = (
                    status::names(req, group, &tellers.seats),
                    u32::from(tellers.threshold),
                );
                say!(words, "tellers-proposed", names = names, count = count)
            }
            Action::Elect(election) => {
                let (names, role) = (
                    status::names(req, group, &election.outgoing),
                    words.quoted_name(&election.role),
                );
                let method = format!(
                    "{}: {}",
                    req.t("field-voting-method"),
                    words.voting_method(election.method)
                );
                let outgoing = (!election.outgoing.is_empty())
                    .then(|| say!(words, "election-outgoing", names = names));
                effect.details = outgoing
                    .into_iter()
                    .chain([method])
                    .map(Text::from)
                    .collect();
                say!(
                    words,
                    "election-summary",
                    count = election.places,
                    role = role
                )
            }
            _ => return None,
        };
        Some(effect)
    }

    /// Folds the addresses of this site's groups away. A group that could be mistaken for another gets a line that
    /// identifies it.
    fn name_groups(&mut self, req: &RequestContext, own: &str) {
        let payee = self
            .address
            .as_deref()
            .and_then(|address| req.chain.group(address));
        let named = self
            .summary
            .split(['(', ')'])
            .filter_map(|part| req.chain.group(part));
        for group in named.chain(payee).collect::<Vec<_>>() {
            let short = self.summary.replace(&format!(" ({})", group.address()), "");
            let exact = std::mem::replace(&mut self.summary, short);
            self.exact.get_or_insert(exact);
            if group_names::needs_identity(&req.chain, own, group) {
                self.details
                    .push(group_names::full_label(&req.words, group).into());
            }
        }
        if payee.is_some() {
            self.exact = self.address.take();
        }
    }

    fn fold_summary(&mut self, req: &RequestContext) {
        let short = Sentence::folded(&req.words, self.summary.clone()).text;
        if self.exact.is_none() && short != self.summary {
            self.shorten(short);
        }
    }

    fn shorten(&mut self, summary: String) {
        self.exact = Some(std::mem::replace(&mut self.summary, summary));
    }

    /// Describes a payment. Anybody can give a group any name, so only a payee that has a seat in
    /// the paying group is shown without its address.
    fn payment(req: &RequestContext, group: &str, action: &Action) -> Option<Self> {
        let Action::Spend { to, amount, cycle } = action else {
            return None;
        };
        let words = &req.words;
        let group = req.any_group(group)?;
        let coins = words.list(amount.iter().map(|coin| words.money(coin)));
        if let Some(payment) =
            books::Payment::find(req.services(), group, to).filter(|_| amount.iter().all(is_booked))
        {
            let name = payment.payee.name(req.services(), group);
            // A former partner still reads what it voted on, but can't open the joint group's files.
            let payer = group.address();
            let can_open = req.model.group(payer).is_some();
            let file = payment.receipt_file().filter(|_| can_open);
            let link = (file.as_ref()).map(|file| receipts::receipt_link(req, payer, file));
            return Some(Self {
                summary: books::describe_adjustment(req.services(), group, to, &coins)
                    .unwrap_or_else(|| say!(words, "pay-member", coins = coins, name = name)),
                receipt: file.and_then(|file| receipts::Photo::of(req, payer, &file)),
                details: link.into_iter().collect(),
                ..Self::default()
            });
        }
        let seat = group.state.seats.of(to);
        let (key, name) = match (seat, req.chain.group(to)) {
            (Some(seat), _) => ("pay-member", req.member_name(group, seat.seat)),
            (None, Some(payee)) => ("pay-group", words.quoted(payee.name())),
            (None, None) => ("pay-outside", String::new()),
        };
        let payment = say!(words, key, coins = coins, name = name);
        Some(Self {
            summary: match cycle {
                Some(cycle) => say!(words, "pay-from-round", payment = payment, cycle = cycle),
                None => payment,
            },
            address: seat.is_none().then(|| words.foreign(to)),
            ..Self::default()
        })
    }
}

/// A board's powers and the election rules outlast a new charter. Only today's are known, so they are left out once the
/// `version` that is amended has been replaced.
fn amended_rules(req: &RequestContext, group: &str, version: u32, charter: &CharterSpec) -> Rules {
    let group = req.model.group(group);
    let Some(group) = group.filter(|group| group.state.about.charter.version == version) else {
        return Rules::new(&req.words, charter);
    };
    let rules = Rulebook {
        charter: charter.clone(),
        ..Rulebook::of(group)
    };
    Rules::in_full(&req.words, &rules)
}

fn warning(text: String) -> Text {
    Text::from(text).styled("warning")
}
