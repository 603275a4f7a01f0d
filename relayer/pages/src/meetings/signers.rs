//! The form fields for the chair and the secretary of a meeting.

use folkmoot_journal::Group;
use folkmoot_rules::SeatId;
use folkmoot_services::discussion::polls::candidates_matching;
use folkmoot_services::discussion::{Author, attendee};
use folkmoot_services::meetings::{Meeting, MeetingRecord, Office, SignerChoices, signer_choices};
use folkmoot_services::membership::has_partners;
use folkmoot_services::permissions::Operation;
use folkmoot_words::say;

use crate::error::Refusal;
use crate::request::RequestContext;
use crate::ui::{Control, Form, Layout};

pub(super) struct SignerFields<'a> {
    group: &'a Group,
    record: &'a MeetingRecord,
    starts_at: u64,
    /// `None` if only the group's own members meet.
    joint: Option<SignerChoices>,
}

impl<'a> SignerFields<'a> {
    pub(super) async fn load(
        req: &RequestContext,
        group: &'a Group,
        meeting: &Meeting,
        record: &'a MeetingRecord,
    ) -> Result<Self, Refusal> {
        let joint = if has_partners(group) || meeting.is_shared {
            Some(signer_choices(req.services(), group, record).await?)
        } else {
            None
        };
        Ok(Self {
            group,
            record,
            starts_at: meeting.at,
            joint,
        })
    }

    /// Adds the field for an office. It starts with the current signer, or else with the group's officer.
    pub(super) fn add(&self, form: &mut Form<'_>, office: Office) -> Option<Author> {
        let req = form.req;
        let field = office.as_str();
        let mut signers = self
            .record
            .minutes
            .iter()
            .flat_map(|minutes| &minutes.signers);
        let current = signers
            .find(|(held, _)| *held == office)
            .map(|(_, signer)| signer.clone());
        let holder = officer_at(self.group, field, self.starts_at, req.now());
        let initial = current.or_else(|| holder.map(Author::direct));
        if let Some(choices) = self.joint.as_ref().filter(|choices| !choices.is_complete) {
            return self.add_typed(form, office, choices, initial.as_ref());
        }
        if let Some(initial) = &initial {
            form.preset(field, form_value(initial));
        }
        let Some(choices) = &self.joint else {
            let seat = form.seat_in(field, self.group, |seat| !seat.holder.is_group());
            return seat.map(Author::direct);
        };
        let options = choices.people.iter().map(|person| {
            let name = self.name(req, choices, person);
            (person.clone(), form_value(person), name)
        });
        let chosen = form.choice(field, options);
        form.lay_out(Layout::People);
        chosen
    }

    fn name(&self, req: &RequestContext, choices: &SignerChoices, person: &Author) -> String {
        if person.is_direct() && self.group.is_federation() {
            return req.name_with_delegate(self.group, person.seat);
        }
        choices.names.full_name(&req.words, self.group, person)
    }

    /// Adds a text field with suggestions, for a joint meeting with too many people to list.
    fn add_typed(
        &self,
        form: &mut Form<'_>,
        office: Office,
        choices: &SignerChoices,
        initial: Option<&Author>,
    ) -> Option<Author> {
        let req = form.req;
        let label = |person: &Author| {
            let name = self.name(req, choices, person);
            let name = name.replace(['\u{2068}', '\u{2069}'], "");
            format!("{name} #{}", person.seat)
        };
        if let Some(initial) = initial {
            form.preset(office.as_str(), label(initial));
        }
        let suggestions = choices
            .people
            .iter()
            .map(|person| (label(person), String::new()));
        let chosen = form.field(
            office.as_str(),
            Control::Line(suggestions.collect()),
            |typed| match choices.people.iter().find(|person| label(person) == typed) {
                Some(person) => Ok(person.clone()),
                None => colleague(req, self.group, typed),
            },
        );
        form.describe_as(match office {
            Office::Chair => "chair-by-name",
            Office::Secretary => "secretary-by-name",
        });
        chosen
    }
}

/// Returns the member who held a role when a meeting began, or else its current holder.
fn officer_at(group: &Group, role: &str, starts_at: u64, now: u64) -> Option<SeatId> {
    let roles = group.state.about.roles.iter();
    let current = group.holders_of(role, now);
    let incumbent = roles
        .filter(|view| view.role.name == role)
        .flat_map(|view| &view.holders)
        .find(|holder| holder.since <= starts_at && current.contains(&holder.seat));
    incumbent
        .map(|holder| holder.seat)
        .or_else(|| outgoing_officer(group, role, starts_at, now))
        .or_else(|| current.first().copied())
}

/// Returns the last member to leave a role, if they left it after the meeting began.
fn outgoing_officer(group: &Group, role: &str, starts_at: u64, now: u64) -> Option<SeatId> {
    let (seat, ended_at) = group.last_ended_term(role, now)?;
    // An officer whose term ended earlier may have stayed until an election.
    let was_replaced = group.elections().any(|election| {
        election.closes_at() > starts_at
            && election
                .seating()
                .is_some_and(|seating| seating.released.contains(&seat))
    });
    (ended_at > starts_at || was_replaced).then_some(seat)
}

/// Finds a member of the visitor's own group by name or number.
fn colleague(req: &RequestContext, group: &Group, typed: &str) -> Result<Author, String> {
    let member = attendee(req.services(), group, Operation::CallMeeting);
    let member = member.map_err(|error| Refusal::from(error).sentence(&req.words))?;
    let found = candidates_matching(member.home, typed);
    match found[..] {
        [seat] => Ok(Author {
            seat,
            ..Author::of(&member)
        }),
        _ => Err(say!(req.words, "fault-candidate", count = found.len())),
    }
}

pub(super) fn form_value(member: &Author) -> String {
    if member.is_direct() {
        member.seat.to_string()
    } else {
        format!("{}-{}", member.home, member.seat)
    }
}
