//! The forms for an aggregate's next steps. Each step is tried against the rules first, so the page offers none that
//! would be refused.

use askama::Template;
use folkmoot_commons::wire::{Logged, Request};
use folkmoot_commons::{
    Aggregate, AidAcceptance, AidOffer, Body, Caller, Command, Complaint, Correction, Currency,
    Fact, MAX_NAME, MAX_TEXT, Member, MutualAid, Nothing, Permission, Resolution, Return, Role,
    Roles, Status, StepDone, Uuid, authorize, decide,
};
use folkmoot_hub::Hub;
use folkmoot_words::say;

use super::audit_trail::step_name;
use super::context::{FormCommand, PageContext};
use super::network::arrangements;
use crate::error::Refusal;
use crate::ui::{Control, Form};

const PAY: &str = "pay-within-limit";
const PLAIN: [fn(Nothing) -> Fact; 6] = [
    Fact::BookingConfirmed,
    Fact::BookingHandedOver,
    Fact::ExchangeCompensated,
    Fact::AidFulfilled,
    Fact::LabourConfirmed,
    Fact::TrancheCalled,
];

/// The forms that the visitor can use on one aggregate.
#[derive(Default, Template)]
#[template(path = "screens/agreement_steps.html")]
pub(super) struct Steps<'v> {
    title: String,
    more: String,
    open: Vec<Form<'v>>,
    /// Rarely used forms with their labels. Each stays folded until it is submitted.
    folded: Vec<(String, Form<'v>)>,
}

impl askama::filters::HtmlSafe for Steps<'_> {}

impl Steps<'_> {
    /// Returns the steps that are due, and keeps the rare ones, so that a page can show the two apart.
    pub(super) fn take_open(&mut self) -> Self {
        Self {
            title: self.title.clone(),
            open: std::mem::take(&mut self.open),
            ..Self::default()
        }
    }
}

struct Builder<'c, 'v> {
    ctx: &'c mut PageContext<'v>,
    steps: Steps<'v>,
}

/// Returns the aggregate as it would be after a fact from the caller, if the rules would accept that fact now.
fn dry_run(hub: &Hub, caller: &Caller, id: Uuid, fact: &Fact) -> Option<Aggregate> {
    let (actor, now) = caller.actor.zip(hub.now().ok())?;
    let command = Command::new(actor, "", Some(id), fact.clone());
    hub.read(|state| {
        authorize(state, caller, &command).ok()?;
        Some(decide(state, &command, now).ok()?.aggregate)
    })
}

pub(super) fn is_allowed(hub: &Hub, caller: &Caller, id: Uuid, fact: &Fact) -> bool {
    dry_run(hub, caller, id, fact).is_some()
}

impl<'v> Builder<'_, 'v> {
    fn add(
        &mut self,
        name: &'static str,
        fields: impl FnOnce(&mut Form<'v>) -> Option<FormCommand>,
    ) {
        let req = self.ctx.req;
        let aside = format!("aside-{name}");
        let fold = req.words.knows(&aside).then(|| req.t(&aside));
        self.add_in(fold, name, fields);
    }

    /// `fold` is the label under which the form is folded away.
    fn add_in(
        &mut self,
        fold: Option<String>,
        name: &'static str,
        fields: impl FnOnce(&mut Form<'v>) -> Option<FormCommand>,
    ) {
        let form = self.ctx.form(name, fields);
        self.ctx.page.check(&form);
        match fold {
            Some(label) if !form.is_sent() => self.steps.folded.push((label, form)),
            _ => self.steps.open.push(form),
        }
    }

    /// Adds a form if the rules would accept a fact such as `like`. A submitted form is always added, so that the
    /// visitor sees the error.
    fn step(
        &mut self,
        aggregate: &Aggregate,
        like: &Fact,
        fields: impl FnOnce(&mut Form<'v>) -> Option<Fact>,
    ) {
        let ctx = &*self.ctx;
        let name = like.name();
        let id = aggregate.head.id;
        if is_allowed(ctx.hub, &ctx.caller, id, like) || Form::new(ctx.req, name).is_sent() {
            self.add(name, |form| {
                Some(FormCommand::record(Request::about(id, fields(form)?)))
            });
        }
    }
}

/// `events` are the aggregate's history, from which a correction chooses a step.
pub(super) fn build<'v>(
    ctx: &mut PageContext<'v>,
    aggregate: &Aggregate,
    events: &[Logged],
) -> Steps<'v> {
    let hub = ctx.hub;
    let groups = ctx.hub.groups_ever_of(&ctx.caller.wallet);
    let steps = Steps {
        title: ctx.req.t("share-next-step"),
        more: ctx.req.t("wizard-options"),
        ..Steps::default()
    };
    let mut builder = Builder { ctx, steps };
    let req = builder.ctx.req;
    if super::limit::payment(req, hub, &aggregate.head).is_some() || Form::new(req, PAY).is_sent() {
        builder.add(PAY, |_| {
            Some(FormCommand::PayWithinLimit(aggregate.head.id))
        });
    }
    let mut unproposed = hub.to_sign(&aggregate.head).into_iter();
    if let Some(own) = unproposed.find(|signer| groups.contains(&signer.group)) {
        // A cost that the treasurer can approve alone rarely needs a vote.
        let payment = hub.payment_within_limit(&aggregate.head, own.cooperative);
        let fold = payment.map(|_| req.t("submit-put-to-vote"));
        builder.add_in(fold, "put-to-vote", |_| {
            let proposal = hub.proposal_for(&aggregate.head, own.cooperative).ok()?;
            Some(FormCommand::Propose(own.group, proposal))
        });
    }
    add_facts(&mut builder, aggregate, events);
    builder.steps
}

/// The button states the fee. If a fee has begun to apply since the page was shown, the visitor is asked again.
fn add_cancellation(steps: &mut Builder<'_, '_>, aggregate: &Aggregate) {
    let req = steps.ctx.req;
    let fact = Fact::BookingCancelled(Nothing {});
    let cancelled = dry_run(steps.ctx.hub, &steps.ctx.caller, aggregate.head.id, &fact);
    let fee = cancelled.and_then(|booking| booking.effective_amount());
    let cents = fee.map_or(0, |fee| fee.cents);
    let is_sent = Form::new(req, fact.name()).is_sent();
    let is_unseen = is_sent && req.form_value("fee").parse().unwrap_or(0_i64) < cents;
    if is_unseen {
        steps.ctx.page.refusal(&Refusal::conflict("commons-stale"));
    }
    steps.step(aggregate, &fact.clone(), |form| {
        form.hidden_field("fee", cents);
        if let Some(fee) = fee {
            let amount = req.money(fee).text;
            form.relabel(say!(req.words, "share-cancel-for-fee", amount = amount));
        }
        (!is_unseen).then_some(fact)
    });
}

fn add_facts(steps: &mut Builder<'_, '_>, aggregate: &Aggregate, events: &[Logged]) {
    for fact in PLAIN.map(|fact| fact(Nothing {})) {
        steps.step(aggregate, &fact.clone(), |_| Some(fact));
    }
    of_its_kind(steps, aggregate);
    add_cancellation(steps, aggregate);
    let withdrawn = Fact::Withdrawn(Nothing {});
    steps.step(aggregate, &withdrawn.clone(), |_| Some(withdrawn));
    if !aggregate.kind().is_dealing() {
        return;
    }
    let like = Correction {
        version: 1,
        reason: "any".to_owned(),
        amount: None,
        minutes: None,
    };
    steps.step(aggregate, &Fact::Corrected(like), |form| {
        let req = form.req;
        let options = events.iter().map(|Logged { event, .. }| {
            (
                event.version,
                event.version.to_string(),
                step_name(req, event),
            )
        });
        let version = form.choice("entry", options);
        let reason = form.line("right", MAX_NAME);
        let minutes = aggregate
            .labour()
            .and_then(|_| form.optional(|form| form.parsed("minutes", Control::Number)));
        Some(Fact::Corrected(Correction {
            version: version?,
            reason: reason?,
            amount: None,
            minutes,
        }))
    });
    if steps.ctx.caller.may(Permission::TakePart)
        && steps
            .ctx
            .caller
            .is_among(false, &aggregate.head.participants)
    {
        steps.add("dispute_raised", |form| {
            Some(FormCommand::record(Fact::DisputeRaised(Complaint {
                about: aggregate.head.id,
                reason: form.line("wrong", MAX_NAME)?,
                ..Complaint::default()
            })))
        });
    }
}

fn of_its_kind(steps: &mut Builder<'_, '_>, aggregate: &Aggregate) {
    let currency = steps.ctx.req.currency_of(aggregate.head.home);
    match &aggregate.body {
        Body::Booking(booking) => steps.step(
            aggregate,
            &Fact::BookingReturned(Return {
                damage: booking.damage,
            }),
            |form| {
                form.preset_money("damage", booking.damage);
                Some(Fact::BookingReturned(Return {
                    damage: booking
                        .deposit()
                        .and_then(|_| form.optional(|form| form.money("damage", currency))),
                }))
            },
        ),
        Body::Exchange(exchange) => {
            let step = exchange.steps_done + 1;
            // The form posts the step that the visitor saw, because it may have been completed since.
            steps.step(
                aggregate,
                &Fact::ExchangeStepConfirmed(StepDone { step }),
                |form| {
                    Some(Fact::ExchangeStepConfirmed(StepDone {
                        step: form.hidden_field("step", step).parse().ok()?,
                    }))
                },
            );
        }
        Body::MutualAid(aid) => of_aid(steps, aggregate, aid, currency),
        Body::Dispute(_) => steps.step(
            aggregate,
            &Fact::ResolutionProposed(Resolution {
                agreement: "any".to_owned(),
                annul: false,
            }),
            |form| {
                let agreement = form.lines("way-out", MAX_TEXT);
                let annul = form.yes_no("annul");
                Some(Fact::ResolutionProposed(Resolution {
                    agreement: agreement?,
                    annul,
                }))
            },
        ),
        Body::Cooperative(cooperative) if aggregate.head.status == Status::Active => {
            let registration = &cooperative.registration;
            let like = Fact::ArrangementsProposed(registration.arrangements.clone());
            steps.step(aggregate, &like, |form| {
                arrangements(form, registration).map(Fact::ArrangementsProposed)
            });
        }
        Body::Member(member) if steps.ctx.caller.may(Permission::AssignRoles) => {
            of_member(steps, aggregate, member)
        }
        _ => {}
    }
}

fn of_aid(
    steps: &mut Builder<'_, '_>,
    aggregate: &Aggregate,
    aid: &MutualAid,
    currency: Option<Currency>,
) {
    steps.step(
        aggregate,
        &Fact::AidOffered(AidOffer {
            help: "any".to_owned(),
            amount: None,
        }),
        |form| {
            let help = form.line("help", MAX_NAME);
            let amount = form.optional(|form| form.money("money", currency));
            Some(Fact::AidOffered(AidOffer {
                help: help?,
                amount,
            }))
        },
    );
    if let Some(&cooperative) = aid.offers.keys().next() {
        steps.step(
            aggregate,
            &Fact::AidAccepted(AidAcceptance { cooperative }),
            |form| {
                form.preset("helper", cooperative);
                Some(Fact::AidAccepted(AidAcceptance {
                    cooperative: form.cooperative("helper", aid.offers.keys().copied())?,
                }))
            },
        );
    }
}

fn of_member(steps: &mut Builder<'_, '_>, aggregate: &Aggregate, member: &Member) {
    steps.add("member_roles_assigned", |form| {
        let expected_version = form.seen_version(aggregate);
        form.preset("given", member.roles.last().unwrap_or(&Role::Guest));
        let highest = form.term(
            "given",
            &[Role::Guest, Role::Member, Role::Coordinator],
            Role::as_str,
        )?;
        let roles = [Role::Member, Role::Coordinator]
            .into_iter()
            .filter(|role| *role <= highest)
            .collect();
        Some(FormCommand::record(Request {
            expected_version,
            ..Request::about(aggregate.head.id, Fact::RolesAssigned(Roles { roles }))
        }))
    });
    steps.add("erase", |_| Some(FormCommand::Erase(aggregate.head.id)));
}
