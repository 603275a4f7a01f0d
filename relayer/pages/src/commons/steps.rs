//! The forms for an aggregate's next steps. Each step is tried against the rules first, so the page offers none that
//! would be refused.

use folkmoot_commons::wire::Request;
use folkmoot_commons::{
    Aggregate, AidAcceptance, AidOffer, Body, Command, Complaint, Correction, Currency, Fact,
    MAX_NAME, MAX_TEXT, Member, MutualAid, Nothing, Permission, Resolution, Return, Role, Roles,
    Status, StepDone, authorize, decide,
};

use super::desk::{Desk, Wish};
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

impl<'v> Desk<'v> {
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
        let wish = |form: &mut Form<'v>| Some(Wish::record(Request::about(id, fields(form)?)));
        match like {
            _ if !is_open && !Form::new(self.visit, name).is_sent() => {}
            Fact::Withdrawn(_)
            | Fact::BookingCancelled(_)
            | Fact::Corrected(_)
            | Fact::ArrangementsProposed(_) => self.ask_aside(name, wish),
            _ => self.ask(name, wish),
        }
    }
}

pub(super) fn offer(desk: &mut Desk<'_>, one: &Aggregate) {
    for fact in PLAIN.map(|fact| fact(Nothing {})) {
        desk.step(one, &fact.clone(), |_| Some(fact));
    }
    of_its_kind(desk, one);
    for fact in [
        Fact::BookingCancelled(Nothing {}),
        Fact::Withdrawn(Nothing {}),
    ] {
        desk.step(one, &fact.clone(), |_| Some(fact));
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
    desk.step(one, &Fact::Corrected(like), |form| {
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
    if desk.caller.may(Permission::TakePart) && desk.caller.is_among(false, &one.head.participants)
    {
        desk.ask_aside("dispute_raised", |form| {
            Some(Wish::record(Fact::DisputeRaised(Complaint {
                about: one.head.id,
                reason: form.line("wrong", MAX_NAME)?,
                ..Complaint::default()
            })))
        });
    }
}

fn of_its_kind(desk: &mut Desk<'_>, one: &Aggregate) {
    let currency = desk.visit.currency_of(one.head.home);
    match &one.body {
        Body::Booking(booking) => desk.step(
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
            desk.step(
                one,
                &Fact::ExchangeStepConfirmed(StepDone { step }),
                |form| {
                    Some(Fact::ExchangeStepConfirmed(StepDone {
                        step: form.carried("step", step).parse().ok()?,
                    }))
                },
            );
        }
        Body::MutualAid(aid) => of_aid(desk, one, aid, currency),
        Body::Dispute(_) => desk.step(
            one,
            &Fact::ResolutionProposed(Resolution {
                agreement: "any".to_owned(),
                annul: false,
            }),
            |form| {
                let (agreement, annul) = (form.lines("way-out", MAX_TEXT), form.whether("annul"));
                Some(Fact::ResolutionProposed(Resolution {
                    agreement: agreement?,
                    annul,
                }))
            },
        ),
        Body::Cooperative(cooperative) if one.head.status == Status::Active => {
            let now = &cooperative.registration.arrangements;
            desk.step(one, &Fact::ArrangementsProposed(now.clone()), |form| {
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
        Body::Member(member) if desk.caller.may(Permission::AssignRoles) => {
            of_member(desk, one, member)
        }
        _ => {}
    }
}

fn of_aid(desk: &mut Desk<'_>, one: &Aggregate, aid: &MutualAid, currency: Option<Currency>) {
    desk.step(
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
        desk.step(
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

fn of_member(desk: &mut Desk<'_>, one: &Aggregate, member: &Member) {
    desk.ask("member_roles_assigned", |form| {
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
        Some(Wish::record(Request::about(
            one.head.id,
            Fact::RolesAssigned(Roles { roles }),
        )))
    });
    desk.ask_aside("erase", |_| Some(Wish::Erase(one.head.id)));
}
