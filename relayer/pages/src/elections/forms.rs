//! The proposal forms that call an election, appoint tellers and adopt bylaws.

use folkmoot_api::action::Action;
use folkmoot_api::bylaws::{Bylaws, Election, Method, Tellers};
use folkmoot_api::charter::Role;
use folkmoot_api::limits::{MAX_CANDIDATES, MAX_TELLERS};
use folkmoot_api::msg::{ProposalSpec, RoleView};
use folkmoot_journal::Group;
use folkmoot_protocol::changes::bylaws_action;
use folkmoot_rules::{ProposalId, SeatId};
use folkmoot_services::terms;
use folkmoot_words::say;

use super::setup::{self, MIN_TELLERS};
use crate::describe::status;
use crate::error::Refusal;
use crate::request::RequestContext;
use crate::rules::forms::elections::name_ballot_box;
use crate::ui::{Form, Text};

type Reader = fn(&mut Form<'_>, &Group) -> Option<Action>;

/// Each form's name in the URL, and the function that builds and parses it.
pub(crate) const ALL: [(&str, Reader); 4] = [
    ("election", election),
    ("tellers", tellers),
    ("bylaws", |_, _| None),
    ("open-elections", open_elections),
];

/// Suggests a title, if this kind of form is one of these.
pub(crate) fn title(req: &RequestContext, group: &Group, kind: &str) -> Option<String> {
    Some(match kind {
        "election" => say!(
            req.words,
            "election-title",
            role = req.words.preset_text(&role(req, group)?.name)
        ),
        "tellers" => req.t("propose-tellers"),
        "open-elections" => req.t("open-elections-title"),
        _ => return None,
    })
}

/// Returns the role that the query names, or else the first.
fn role<'g>(req: &RequestContext, group: &'g Group) -> Option<&'g Role> {
    setup::roles(group).find(|role| ["", role.name.as_str()].contains(&req.query_param("role")))
}

/// Links to the election form of each role.
pub(crate) fn tabs(req: &RequestContext, group: &Group) -> Vec<(Text, bool)> {
    let tabs = setup::roles(group).map(|one| {
        let href = req
            .propose_link(group, "election", &[("role", &one.name)])
            .href;
        let name = req.words.preset_label(&one.name);
        (Text::link(name, href), role(req, group) == Some(one))
    });
    tabs.collect()
}

/// Whether this kind of form can't lead to a proposal, given how the group is set up for elections.
pub(crate) fn is_unavailable(req: &RequestContext, group: &Group, kind: &str) -> bool {
    match kind {
        "election" => !setup::can_elect(group) || role(req, group).is_none(),
        "open-elections" => !setup::elects_in_secret(group),
        _ => false,
    }
}

/// Returns the number of places that the election in the query has left unfilled, and their present holders.
fn unfilled(req: &RequestContext, group: &Group) -> Option<(usize, Vec<SeatId>)> {
    let earlier = group.proposal(ProposalId(req.query_param("rest-of").parse().ok()?))?;
    let election = status::election(earlier)?;
    let places = election.places as usize;
    Some(match earlier.seating() {
        Some(seating) => (
            places.saturating_sub(seating.seated.len()),
            seating.staying.clone(),
        ),
        None => (places, election.outgoing.clone()),
    })
}

fn election(form: &mut Form<'_>, group: &Group) -> Option<Action> {
    let (req, role) = (form.req, role(form.req, group)?);
    let view = group
        .state
        .about
        .roles
        .iter()
        .find(|view| view.role.name == role.name)?;
    let ending = match unfilled(req, group) {
        Some((open_places, staying)) => {
            form.preset("places", open_places);
            staying
        }
        None => terms::next_outgoing(view, req.now()),
    };
    let outgoing = outgoing(form, group, view, &ending);
    let room = terms::places_to_fill(view, outgoing.len()) as u64;
    if room == 0 {
        form.add_error("outgoing", no_vacancy(req, view));
    }
    let fewest = room.min(outgoing.len() as u64);
    let entered = form.optional(|form| form.number("places", fewest.max(1)..=room.max(1)));
    let places = entered.unwrap_or(room);
    form.describe_as("places-to-fill");
    form.preset("voting-method", "up-to");
    let methods: &[&str] = if setup::elects_in_secret(group) {
        &["up-to", "approval"]
    } else {
        &["up-to", "approval", "stv"]
    };
    let method = form.term("voting-method", methods, |word| word);
    let marks = form.optional(|form| form.number("marks", 1..=MAX_CANDIDATES as u64));
    if role.places == 1 {
        form.hide(&["places", "marks"]);
    }
    let method = match (method?, marks) {
        ("stv", Some(_)) => {
            form.add_error("marks", req.t("fault-marks-when-ranking"));
            return None;
        }
        ("stv", None) => Method::ScottishStv,
        ("approval", None) => Method::Approval,
        _ => Method::UpTo(
            marks
                .unwrap_or(places)
                .min(MAX_CANDIDATES as u64)
                .try_into()
                .ok()?,
        ),
    };
    Some(Action::Elect(Box::new(Election {
        role: role.name.clone(),
        places: places.try_into().ok()?,
        method,
        outgoing,
    })))
}

fn no_vacancy(req: &RequestContext, view: &RoleView) -> String {
    let holders = view.holders.len();
    let places = view.role.places as usize;
    if holders <= places {
        return req.t("fault-no-vacancy");
    }
    say!(
        req.words,
        "fault-too-many-holders",
        holders = holders,
        places = places,
        least = holders - places + 1
    )
}

/// Reads the holders whose places are up for election. Each is shown with the end of their term.
fn outgoing(form: &mut Form<'_>, group: &Group, role: &RoleView, preset: &[SeatId]) -> Vec<SeatId> {
    let req = form.req;
    let mut holders: Vec<_> = role.holders.iter().collect();
    holders.sort_by_key(|holder| holder.seat);
    let options = holders.into_iter().map(|holder| {
        let seat = holder.seat;
        let mut label = req.member_name(group, seat);
        if let Some(until) = holder.until {
            let day = req.words.day(until, req.now());
            label = say!(req.words, "term-of", name = label, day = day);
        }
        (seat, seat.to_string(), label, preset.contains(&seat))
    });
    form.checkboxes("outgoing", options)
}

fn tellers(form: &mut Form<'_>, group: &Group) -> Option<Action> {
    let req = form.req;
    let seats = form.any_seats("tellers", group, |seat| req.can_serve(group, seat));
    if !(MIN_TELLERS..=MAX_TELLERS).contains(&seats.len()) {
        let error = say!(
            form.req.words,
            "fault-tellers",
            least = MIN_TELLERS,
            most = MAX_TELLERS,
            count = seats.len()
        );
        form.add_error("tellers", error);
    }
    let count = seats.len().max(MIN_TELLERS) as u64;
    let majority = count / 2 + 1;
    let threshold = form.optional(|form| form.number("tellers-needed", majority..=count - 1));
    let threshold = threshold.unwrap_or(majority).try_into().ok()?;
    Some(Action::AppointTellers(Tellers { seats, threshold }))
}

/// Keeps the current bylaws, except that elections are no longer secret by rule.
fn open_elections(_: &mut Form<'_>, group: &Group) -> Option<Action> {
    let next = Bylaws {
        secret_elections: false,
        ..group.bylaws()?.bylaws.clone()?
    };
    let current = group.bylaws()?.bylaws.as_ref();
    Some(bylaws_action(&group.state.about.group, current, next))
}

/// Names the standard ballot box in new bylaws. This may deploy it, so it waits until a valid form is sent.
pub(crate) async fn add_ballot_box(
    req: &RequestContext,
    mut sent: Option<ProposalSpec>,
) -> Result<Option<ProposalSpec>, Refusal> {
    if let Some(spec) = &mut sent {
        name_ballot_box(req, spec).await?;
    }
    Ok(sent)
}
