//! The forms for an aggregate's next steps. Each step is tried against the rules first, so the page offers none that
//! would be refused.

use folkmoot_commons::wire::Request;
use folkmoot_commons::{
    Aggregate, AidAcceptance, AidOffer, Body, Command, Complaint, Correction, Currency, Fact,
    MAX_NAME, MAX_TEXT, Member, MutualAid, Nothing, Permission, Resolution, Return, Role, Roles,
    Status, StepDone, authorize, decide,
};

use super::context::{FormCommand, PageContext};
use super::network::arrangements;
use crate::ui::{Control, Form};

const PLAIN: [fn(Nothing) -> Fact; 6] = [
    Fact::BookingConfirmed,
    Fact::BookingHandedOver,
    Fact::ExchangeCompensated,
    Fact::AidFulfilled,
    Fact::LabourConfirmed,
    Fact::TrancheCalled,
];

impl<'v> PageContext<'v> {
    /// Adds a form if the rules would accept a fact such as `like`. A submitted form is always added, so that the
    /// visitor sees the error.
    fn step(
        &mut self,
        one: &Aggregate,
        like: &Fact,
        fields: impl FnOnce(&mut Form<'v>) -> Option<Fact>,
    ) {
        let (name, id) = (like.name(), one.head.id);
        let is_open = self
            .caller
            .actor
            .zip(self.hub.now().ok())
            .is_some_and(|(actor, now)| {
                let command = Command::new(actor, "", Some(id), like.clone());
                self.hub.read(|state| {
                    authorize(state, &self.caller, &command)
                        .and_then(|()| decide(state, &command, now))
                        .is_ok()
                })
            });
        let command =
            |form: &mut Form<'v>| Some(FormCommand::record(Request::about(id, fields(form)?)));
        match like {
            _ if !is_open && !Form::new(self.req, name).is_sent() => {}
            Fact::Withdrawn(_)
            | Fact::BookingCancelled(_)
            | Fact::Corrected(_)
            | Fact::ArrangementsProposed(_) => self.add_folded_form(name, command),
            _ => self.add_form(name, command),
        }
    }
}

pub(super) fn offer(ctx: &mut PageContext<'_>, one: &Aggregate) {
    for fact in PLAIN.map(|fact| fact(Nothing {})) {
        ctx.step(one, &fact.clone(), |_| Some(fact));
    }
    of_its_kind(ctx, one);
    for fact in [
        Fact::BookingCancelled(Nothing {}),
        Fact::Withdrawn(Nothing {}),
    ] {
        ctx.step(one, &fact.clone(), |_| Some(fact));
    }
    if !one.kind().is_dealing() {
        return;
    }
    let like = Correction {
        version: 1,
        reason: "any".to_owned(),
        amount: None,
        minutes: None,
    };
    ctx.step(one, &Fact::Corrected(like), |form| {
        let (version, reason) = (
            form.parsed("entry", Control::Number),
            form.line("right", MAX_NAME),
        );
        let minutes = one
            .labour()
            .and_then(|_| form.optional(|form| form.parsed("minutes", Control::Number)));
        Some(Fact::Corrected(Correction {
            version: version?,
            reason: reason?,
            amount: None,
            minutes,
        }))
    });
    if ctx.caller.may(Permission::TakePart) && ctx.caller.is_among(false, &one.head.participants) {
        ctx.add_folded_form("dispute_raised", |form| {
            Some(FormCommand::record(Fact::DisputeRaised(Complaint {
                about: one.head.id,
                reason: form.line("wrong", MAX_NAME)?,
                ..Complaint::default()
            })))
        });
    }
}

fn of_its_kind(ctx: &mut PageContext<'_>, one: &Aggregate) {
    let currency = ctx.req.currency_of(one.head.home);
    match &one.body {
        Body::Booking(booking) => ctx.step(
            one,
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
            ctx.step(
                one,
                &Fact::ExchangeStepConfirmed(StepDone { step }),
                |form| {
                    Some(Fact::ExchangeStepConfirmed(StepDone {
                        step: form.hidden_field("step", step).parse().ok()?,
                    }))
                },
            );
        }
        Body::MutualAid(aid) => of_aid(ctx, one, aid, currency),
        Body::Dispute(_) => ctx.step(
            one,
            &Fact::ResolutionProposed(Resolution {
                agreement: "any".to_owned(),
                annul: false,
            }),
            |form| {
                let (agreement, annul) = (form.lines("way-out", MAX_TEXT), form.yes_no("annul"));
                Some(Fact::ResolutionProposed(Resolution {
                    agreement: agreement?,
                    annul,
                }))
            },
        ),
        Body::Cooperative(cooperative) if one.head.status == Status::Active => {
            let now = &cooperative.registration.arrangements;
            ctx.step(one, &Fact::ArrangementsProposed(now.clone()), |form| {
                form.preset(
                    "stewards",
                    now.stewards
                        .iter()
                        .map(u32::to_string)
                        .collect::<Vec<_>>()
                        .join(", "),
                );
                form.preset_money("mandate", now.mandate);
                arrangements(form, currency).map(Fact::ArrangementsProposed)
            });
        }
        Body::Member(member) if ctx.caller.may(Permission::AssignRoles) => {
            of_member(ctx, one, member)
        }
        _ => {}
    }
}

fn of_aid(ctx: &mut PageContext<'_>, one: &Aggregate, aid: &MutualAid, currency: Option<Currency>) {
    ctx.step(
        one,
        &Fact::AidOffered(AidOffer {
            help: "any".to_owned(),
            amount: None,
        }),
        |form| {
            let (help, amount) = (
                form.line("help", MAX_NAME),
                form.optional(|form| form.money("money", currency)),
            );
            Some(Fact::AidOffered(AidOffer {
                help: help?,
                amount,
            }))
        },
    );
    if let Some(&cooperative) = aid.offers.keys().next() {
        ctx.step(
            one,
            &Fact::AidAccepted(AidAcceptance { cooperative }),
            |form| {
                form.preset("helper", cooperative);
                Some(Fact::AidAccepted(AidAcceptance {
                    cooperative: form.cooperative("helper", |id| aid.offers.contains_key(&id))?,
                }))
            },
        );
    }
}

fn of_member(ctx: &mut PageContext<'_>, one: &Aggregate, member: &Member) {
    ctx.add_form("member_roles_assigned", |form| {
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
        Some(FormCommand::record(Request::about(
            one.head.id,
            Fact::RolesAssigned(Roles { roles }),
        )))
    });
    ctx.add_folded_form("erase", |_| Some(FormCommand::Erase(one.head.id)));
}
