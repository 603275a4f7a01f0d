//! The titles that proposal forms write for themselves.
//!
//! A stored title may be public and can't be erased, so it never has a member's name. Pages add the name for each reader.

use folkmoot_api::action::Action;
use folkmoot_api::msg::ContentView;
use folkmoot_journal::{Group, Model, Proposal};
use folkmoot_services::books::member_name;
use folkmoot_words::{Language, Words, say};

use crate::request::RequestContext;

/// The most members that a title names.
const MAX_NAMED: usize = 3;

/// Returns the kind of form that proposes an action, if that form can also write a new version of the proposal.
pub(crate) fn form_of(action: &Action) -> Option<&'static str> {
    Some(match action {
        Action::AdmitSeat { seat } if seat.holder.is_group() => "admit-group",
        Action::AdmitSeat { .. } => "admit",
        Action::ChangeSeat {
            holder: Some(_), ..
        } => "new-holder",
        Action::ChangeSeat { .. } => "change",
        Action::RemoveSeat { .. } => "remove",
        Action::Appoint { role: None, .. } => "representative",
        Action::Appoint { apprentice, .. } if *apprentice => "apprentice",
        Action::Appoint { .. } => "appoint",
        Action::Release { .. } => "release",
        Action::Spend { .. } => "spend-several",
        Action::Contribute { .. } => "give",
        Action::Stake { .. } => "stake",
        Action::Pledge { .. } => "pledge",
        Action::TakeStake { .. } => "take-stake",
        Action::OpenCycle { .. } => "cycle",
        Action::AmendCharter { .. } => "charter",
        Action::ChangeRules { .. } => "role",
        Action::SetMeetingRules(_) => "meeting-rules",
        Action::FoundSubgroup(_) => "committee",
        Action::Join { .. } => "join",
        Action::AppointHouse { .. } => "appoint-house",
        Action::BecomeHouse { .. } => "become-house",
        Action::Veto { .. } => "veto",
        Action::AnswerConcern { .. } => "answer",
        Action::Upgrade { .. } => "upgrade",
        Action::Call { .. } => "call",
        _ => return None,
    })
}

/// Returns the title to store, such as "Leave a group: Regatta". `name` is the name that was typed in the form, if any.
pub(crate) fn write(req: &RequestContext, kind: &str, name: &str, actions: &[Action]) -> String {
    let words = without_isolates(&req.words);
    let subject = match kind {
        "role" | "subgroup" => Some(name.to_owned()),
        _ => actions.first().and_then(|action| subject(req, action)),
    };
    let action = words.term("propose", kind);
    match subject {
        Some(subject) => say!(words, "titled-about", action = action, subject = subject),
        None => action,
    }
}

fn subject(req: &RequestContext, action: &Action) -> Option<String> {
    match action {
        Action::AdmitSeat { seat } if seat.holder.is_group() => Some(seat.name.clone()),
        Action::Rescind { proposal }
        | Action::WithdrawUpstream { proposal, .. }
        | Action::AnswerConcern { proposal, .. }
        | Action::Veto { proposal, .. } => Some(format!("#{proposal}")),
        Action::Join { group, .. }
        | Action::Leave { group }
        | Action::Contribute { group, .. }
        | Action::Stake { group, .. }
        | Action::Pledge { group, .. }
        | Action::TakeStake { group, .. }
        | Action::AppointHouse { group, .. }
        | Action::BecomeHouse { group, .. }
        | Action::DismissHouse { group }
        | Action::EndReview { group } => Some(req.chain.group(group)?.name().to_owned()),
        _ => None,
    }
}

/// Returns a title such as "Appoint Ben as treasurer", if the proposal is about a member and its form wrote its title.
pub(crate) fn with_name(words: &Words, group: &Group, proposal: &Proposal) -> Option<String> {
    if let Some(title) =
        with_voters(words, group, proposal).or_else(|| of_appeal(words, group, proposal))
    {
        return Some(title);
    }
    let [action] = proposal.content.actions.as_slice() else {
        return None;
    };
    let (seat, role) = match action {
        Action::ChangeSeat { seat, .. } | Action::RemoveSeat { seat } => (*seat, None),
        Action::Appoint { seat, role, .. } | Action::Release { seat, role } => {
            (*seat, role.as_deref())
        }
        _ => return None,
    };
    let kind = form_of(action)?;
    if !is_written_by(kind, proposal) {
        return None;
    }
    let words = without_isolates(words);
    let key = match (kind, role) {
        ("release", None) => "titled-release-representative".to_owned(),
        _ => format!("titled-{kind}"),
    };
    let name = member_name(&words, group, seat);
    let role = words.preset_text(role.unwrap_or_default());
    Some(say!(words, key, name = name, role = role))
}

/// Names the decision that an appeal is against. The appellant's own title could disguise the only appeal.
fn of_appeal(words: &Words, group: &Group, appeal: &Proposal) -> Option<String> {
    let decision = group.proposal(appeal.applied_rule()?.appeal_of?)?;
    let subject = with_name(words, group, decision).unwrap_or_else(|| decision.view.title.clone());
    let words = without_isolates(words);
    Some(say!(
        words,
        "titled-about",
        action = words.term("propose", "appeal"),
        subject = subject
    ))
}

/// Names the decision that a veto would stop, if the veto's form wrote its title and the reader may read the decision.
pub(crate) fn of_veto(
    words: &Words,
    model: &Model,
    overseer: &Group,
    stored: &str,
    content: &ContentView,
) -> Option<String> {
    let (team, id) = content.veto()?;
    let decision = model.group(team)?.proposal(id)?;
    // The decision can have been amended, or replaced by a restore of another site.
    if overseer.notice(team, id)?.view.content_hash != decision.view.content_hash {
        return None;
    }
    let is_from_form = Language::ALL.into_iter().any(|language| {
        let words = Words {
            language,
            ..Words::default()
        };
        let action = words.term("propose", "veto");
        let subject = format!("#{id}");
        let titles = [
            say!(words, "veto-title", proposal = id),
            say!(words, "titled-about", action = action, subject = subject),
        ];
        titles.iter().any(|title| title == stored)
    });
    let words = without_isolates(words);
    let title = words.quoted(&decision.view.title);
    is_from_form.then(|| say!(words, "titled-veto", title = title))
}

/// Names the members whose votes a proposal suspends or restores, if it does nothing else.
fn with_voters(words: &Words, group: &Group, proposal: &Proposal) -> Option<String> {
    let change = |action: &Action| match action {
        Action::ChangeSeat {
            seat,
            standing: Some(standing),
            name: None,
            holder: None,
            weight: None,
            ..
        } => Some((*seat, standing.is_core())),
        _ => None,
    };
    let changes: Vec<_> = proposal
        .content
        .actions
        .iter()
        .map(change)
        .collect::<Option<_>>()?;
    let (_, restores) = *changes.first()?;
    let kind = if restores { "restore-vote" } else { "suspend" };
    if changes.iter().any(|(_, other)| *other != restores) || !is_written_by(kind, proposal) {
        return None;
    }
    let words = without_isolates(words);
    let names = match changes.len() {
        ..=MAX_NAMED => words.list(
            changes
                .iter()
                .map(|(seat, _)| member_name(&words, group, *seat)),
        ),
        count => say!(words, "count-members", count = count),
    };
    Some(say!(words, format!("titled-{kind}"), names = names))
}

/// The titles that released forms have stored, by kind. They stay recognised if a catalog is reworded.
const RELEASED_TITLES: [(&str, &[&str]); 8] = [
    (
        "change",
        &[
            "Change a member's details",
            "Cambiar los datos de un miembro",
        ],
    ),
    ("remove", &["Remove a member", "Dar de baja a un miembro"]),
    ("appoint", &["Appoint to a role", "Nombrar para un cargo"]),
    (
        "apprentice",
        &[
            "Appoint an apprentice",
            "Appoint a trainee",
            "Nombrar a un aprendiz",
        ],
    ),
    (
        "representative",
        &["Appoint a representative", "Nombrar a un representante"],
    ),
    ("release", &["Remove from a role", "Cesar en un cargo"]),
    (
        "suspend",
        &["Suspend voting rights", "Suspender el derecho de voto"],
    ),
    (
        "restore-vote",
        &["Give voting rights", "Dar el derecho de voto"],
    ),
];

/// Whether a proposal has the title that this kind of form writes, in any language.
fn is_written_by(kind: &str, proposal: &Proposal) -> bool {
    let title = proposal.view.title.as_str();
    if RELEASED_TITLES
        .iter()
        .any(|(form, titles)| *form == kind && titles.contains(&title))
    {
        return true;
    }
    Language::ALL.into_iter().any(|language| {
        let words = Words {
            language,
            ..Words::default()
        };
        words.term("propose", kind) == proposal.view.title
    })
}

/// A title can't contain invisible characters, which include bidirectional isolates.
fn without_isolates(words: &Words) -> Words {
    Words {
        isolates: false,
        ..words.clone()
    }
}
