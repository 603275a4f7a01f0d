//! Asks a federation's founder which rows of the list are co-ops, and how many votes each has.

use folkmoot_api::charter::Basis;
use folkmoot_api::msg::Standing;
use folkmoot_services::founding::{Listed, NewGroup};
use folkmoot_services::secret::id_of;
use folkmoot_words::say;

use super::officer_rows::PREFIX;
use super::people::FoundingMember;
use super::stage::Stage;
use crate::request::RequestContext;
use crate::ui::Question;

const COOP: &str = "coop";
const PERSON: &str = "person";
const EQUAL: &str = "equal";
const LISTED: &str = "listed";

#[derive(Default)]
pub(super) struct CoopRows {
    pub(super) questions: Vec<Question>,
    /// A line for each voting co-op, with its votes if they differ.
    pub(super) voters: Vec<String>,
    pub(super) has_listed_votes: bool,
    pub(super) faults: Vec<String>,
    /// The questions that stop the wizard until they are answered. Each shows its own error.
    pub(super) unanswered: Vec<String>,
}

impl CoopRows {
    /// Also takes the vote from the founder, and from each officer who has a row of her own.
    pub(super) fn read(
        req: &RequestContext,
        group: &mut NewGroup,
        members: &mut [FoundingMember],
    ) -> Self {
        let mut rows = Self::default();
        let has_column = members.iter().any(|member| member.row.weight.is_some());
        let guess = if has_column { LISTED } else { EQUAL };
        // Another guess discards the answer, so that a column which is added later counts.
        let field = format!("votes-{guess}");
        let question = ask(req, &field, "federation-votes", [EQUAL, LISTED], guess);
        rows.has_listed_votes = question.chosen == LISTED;
        let hint = req.t("federation-votes-hint");
        rows.questions
            .push(question.worded(req.t("federation-votes"), hint));
        if rows.has_listed_votes {
            group.group.charter.weighting.basis = Basis::Fixed;
            rows.faults
                .extend((!has_column).then(|| req.t("fault-no-votes-column")));
        }
        for member in members {
            let is_coop = rows.is_coop(req, member);
            let standing = match member.details.person {
                Listed::Seat(index) => {
                    // Co-ops that are listed with a wallet get their votes by the same decision as the others.
                    group.group.seats[index].weight = None;
                    &mut group.group.seats[index].standing
                }
                Listed::Invitee(index) => &mut group.invitees[index].standing,
            };
            if is_coop {
                rows.add_voter(req, member);
            } else if standing.is_core() {
                *standing = Standing::Contributor;
            }
        }
        rows.faults.extend(
            rows.voters
                .is_empty()
                .then(|| req.t("fault-first-cooperatives")),
        );
        rows
    }

    /// Nothing in a row tells an officer from a co-op whose delegate has an office, so the founder must say.
    fn is_coop(&mut self, req: &RequestContext, member: &FoundingMember) -> bool {
        if member.details.person == Listed::Seat(0) || !member.row.standing.is_core() {
            return false;
        }
        if member.details.offices.is_empty() {
            return true;
        }
        let has_figures =
            member.row.weight.is_some() || member.details.dues.is_some_and(|dues| dues > 0);
        let guess = if has_figures { COOP } else { "" };
        let field = format!("row-{}", id_of(&member.label));
        let question = ask(req, &field, "federation-row", [PERSON, COOP], guess);
        let text = say!(
            req.words,
            "federation-row",
            name = req.words.foreign(&member.label)
        );
        let was_asked = Stage::sent(req) == Stage::Money || !req.form_value("reviewed").is_empty();
        self.unanswered
            .extend((was_asked && question.chosen.is_empty()).then(|| text.clone()));
        let is_coop = question.chosen != PERSON;
        self.questions.push(question.worded(text, String::new()));
        is_coop
    }

    fn add_voter(&mut self, req: &RequestContext, member: &mut FoundingMember) {
        let mut line = req.words.foreign(&member.label);
        if self.has_listed_votes {
            member.details.votes = member.row.weight;
            let count = member.row.weight.unwrap_or(1);
            line = say!(req.words, "coop-with-votes", coop = line, count = count);
        }
        self.voters.push(line);
    }
}

/// With the officers' prefix, the form keeps the answer on the other steps.
fn ask(
    req: &RequestContext,
    field: &str,
    labels: &str,
    answers: [&str; 2],
    guess: &str,
) -> Question {
    let options = answers.map(|answer| (answer.to_owned(), req.words.term(labels, answer)));
    Question::choice(req, format!("{PREFIX}{field}"), options.into(), guess)
}
