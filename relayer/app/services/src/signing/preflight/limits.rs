//! Applies the contract's limits to texts that it will see only as references.

use folkmoot_api::action::Action;
use folkmoot_api::ballot_box::Request;
use folkmoot_api::limits::{MAX_CONCERN, MAX_NAME, MAX_REASON, MAX_STATEMENT, MAX_TEXT, MAX_TITLE};
use folkmoot_api::msg::{ExecuteMsg, ProposalSpec, Text};
use folkmoot_detail::{Detail, detail};
use folkmoot_rules::{check_line, check_lines};

use super::simulation::proposal_in;

pub(crate) fn check_texts(act: &ExecuteMsg) -> Result<(), Detail> {
    match proposal_in("", act) {
        Some((_, spec)) => proposal(spec),
        None => other_texts(act),
    }
}

fn other_texts(act: &ExecuteMsg) -> Result<(), Detail> {
    match act {
        ExecuteMsg::ObjectNomination { reason, .. }
        | ExecuteMsg::SpendAllowance { reason, .. }
        | ExecuteMsg::Vote {
            reason: Some(reason),
            ..
        } => lines("reason", reason, MAX_REASON),
        ExecuteMsg::RaiseConcern { text, .. } => lines("concern", text, MAX_CONCERN),
        ExecuteMsg::BallotBox {
            request: Request::Stand(text),
            ..
        } => lines("statement", text, MAX_STATEMENT),
        _ => Ok(()),
    }
}

fn proposal(spec: &ProposalSpec) -> Result<(), Detail> {
    line("title", &spec.title, MAX_TITLE)?;
    if let Text::Stored(text) | Text::Carried(text) = &spec.text {
        lines("text", text, MAX_TEXT)?;
    }
    spec.actions.iter().try_for_each(|action| match action {
        Action::AdmitSeat { seat } => line("name", &seat.name, MAX_NAME),
        Action::ChangeSeat {
            name: Some(name), ..
        } => line("name", name, MAX_NAME),
        Action::FoundSubgroup(subgroup) => {
            let mut seats = subgroup.seats.iter();
            seats.try_for_each(|seat| line("name", &seat.name, MAX_NAME))
        }
        Action::AdoptDocument(document) => document
            .check()
            .map_err(|error| Detail::of_contract(&error)),
        Action::AnswerConcern { text, .. } => lines("answer", text, MAX_CONCERN),
        Action::ProposeUpstream {
            proposal: inner, ..
        } => proposal(inner),
        _ => Ok(()),
    })
}

fn line(what: &'static str, text: &str, limit: usize) -> Result<(), Detail> {
    lines(what, text, limit)?;
    check_line(what, text).map_err(|error| Detail::of_contract(&error))
}

fn lines(what: &'static str, text: &str, limit: usize) -> Result<(), Detail> {
    let bytes = text.len();
    if bytes > limit {
        return Err(detail!("text-too-long", what, bytes, limit));
    }
    check_lines(what, text).map_err(|error| Detail::of_contract(&error))
}
