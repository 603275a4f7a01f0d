//! Shows the founder how the list of members was read, and asks who the officers are.

use std::collections::{BTreeSet, HashMap};

use askama::Template;
use folkmoot_input::members::ListedOffice;
use folkmoot_presets::officers::BOARD;
use folkmoot_services::founding::{Listed, PersonDetails};
use folkmoot_services::secret::id_of;
use folkmoot_words::say;

use super::draft::Complete;
use super::people::FoundingMember;
use crate::request::RequestContext;
use crate::ui::{People, list_totals};

/// The table adds up the rest in one row.
const MAX_ROWS: usize = 8;
/// How many later rows the table also shows, because they repeat a name or an address.
const MAX_REPEATS: usize = 100;
/// With more people, an officer's name is typed and completed instead of chosen.
const MAX_OPTIONS: usize = 200;

#[derive(Template)]
#[template(path = "components/founding_review.html")]
pub(super) struct Review<'a> {
    pub(super) req: &'a RequestContext,
    pub(super) draft: &'a Complete,
}

impl askama::filters::HtmlSafe for Review<'_> {}

struct Column {
    heading: String,
    cells: Vec<String>,
}

impl Review<'_> {
    /// Changes with the list, so that the founder sees every version before going on.
    pub(super) fn fingerprint(&self) -> String {
        let people = self.draft.members.all.iter().map(|member| {
            let PersonDetails {
                joined_on,
                share,
                owed,
                dues,
                ..
            } = &member.details;
            let row = &member.row;
            (
                &member.label,
                row.line,
                &row.email,
                row.standing,
                row.weight,
                joined_on,
                share,
                owed,
                dues,
            )
        });
        id_of(
            &serde_json::json!([self.draft.officers.source, people.collect::<Vec<_>>()])
                .to_string(),
        )
    }

    fn row_count(columns: &[Column]) -> usize {
        columns.first().map_or(0, |column| column.cells.len())
    }

    fn heading(&self) -> String {
        say!(
            self.req.words,
            "wizard-read",
            count = self.draft.members.all.len()
        )
    }

    fn totals(&self) -> Vec<String> {
        let all = &self.draft.members.all;
        let invited = all
            .iter()
            .filter(|member| matches!(member.details.person, Listed::Invitee(_)));
        let (by_email, on_paper): (Vec<_>, Vec<_>) =
            invited.partition(|member| member.row.email.is_some());
        let mut sentences = vec![say!(
            self.req.words,
            "list-total-reach",
            email = by_email.len(),
            paper = on_paper.len()
        )];
        let amounts = all
            .iter()
            .map(|member| [member.details.share, member.details.owed]);
        sentences.extend(list_totals(
            self.req,
            self.draft.denom.as_deref().unwrap_or_default(),
            amounts,
        ));
        sentences
    }

    /// Says what was left out of the whole list, or assumed about it.
    fn notices(&self) -> Vec<String> {
        People::posted(self.req).notices
    }

    /// Returns a warning for each member who has another row's name or address. The others get an empty text.
    fn repeats(&self) -> Vec<String> {
        let all = &self.draft.members.all;
        let mut counts = HashMap::<String, usize>::new();
        for member in all {
            for value in [&member.row.name].into_iter().chain(&member.row.email) {
                *counts.entry(value.to_lowercase()).or_default() += 1;
            }
        }
        let is_repeated = |value: &String| counts[&value.to_lowercase()] > 1;
        // An officer who is also a co-op's delegate needs both rows.
        let same_address = match self.draft.federation_voters {
            Some(_) => "federation-shared-address",
            None => "wizard-same-address",
        };
        let warning = |member: &FoundingMember| {
            if is_repeated(&member.row.name) {
                self.req.t("wizard-same-name")
            } else if member.row.email.as_ref().is_some_and(is_repeated) {
                self.req.t(same_address)
            } else {
                String::new()
            }
        };
        all.iter().map(warning).collect()
    }

    /// Returns the columns that have content.
    fn columns(&self) -> Vec<Column> {
        let words = &self.req.words;
        let (mut shown, mut rest) = (Vec::new(), Vec::new());
        let mut warnings = Vec::new();
        for (member, warning) in self.draft.members.all.iter().zip(self.repeats()) {
            let limit = MAX_ROWS + if warning.is_empty() { 0 } else { MAX_REPEATS };
            if shown.len() < limit {
                shown.push(member);
                warnings.push(warning);
            } else {
                rest.push(member);
            }
        }
        warnings.extend((!rest.is_empty()).then(String::new));
        let column = |name: &str, cell: &dyn Fn(&FoundingMember) -> String, last: String| {
            let mut cells: Vec<_> = shown.iter().copied().map(cell).collect();
            cells.extend((!rest.is_empty()).then_some(last));
            Column {
                heading: words.term("wizard-column", name),
                cells,
            }
        };
        let money = |name, amount: fn(&PersonDetails) -> i64| {
            let total = rest
                .iter()
                .map(|member| amount(&member.details))
                .fold(0, i64::saturating_add);
            column(
                name,
                &|member| self.price(amount(&member.details)),
                self.price(total),
            )
        };
        let mut columns = vec![
            column(
                "name",
                &|member| words.foreign(&member.row.name),
                say!(words, "wizard-more-people", count = rest.len()),
            ),
            column(
                "email",
                &|member| match (&member.row.email, &member.details.person) {
                    (Some(email), _) => words.foreign(email),
                    (None, Listed::Invitee(_)) => say!(words, "wizard-on-paper"),
                    (None, _) => String::new(),
                },
                String::new(),
            ),
            column(
                "joined",
                &|member| self.day(member.details.joined_on.as_deref().unwrap_or_default()),
                String::new(),
            ),
            money("share", |details| details.share),
            money("owed", |details| details.owed),
            money("dues", |details| {
                details.dues.unwrap_or_default().cast_signed()
            }),
            Column {
                heading: words.term("wizard-column", "check"),
                cells: warnings,
            },
        ];
        columns.retain(|column| column.cells.iter().any(|cell| !cell.is_empty()));
        columns
    }

    fn day(&self, day: &str) -> String {
        let words = &self.req.words;
        words
            .read_date(day)
            .map_or_else(|| day.to_owned(), |at| words.full_date(at))
    }

    fn price(&self, units: i64) -> String {
        let denom = self.draft.denom.as_deref().filter(|_| units != 0);
        denom
            .map(|denom| self.req.price(units, &self.req.words.denomination(denom)))
            .unwrap_or_default()
    }

    const fn is_long(&self) -> bool {
        self.draft.members.all.len() > MAX_OPTIONS
    }

    /// Many lists call only the ordinary directors "director", although the officers are on the board too.
    fn outside_board(&self) -> Option<String> {
        let words = &self.req.words;
        let officers = &self.draft.officers;
        let directors = officers.filled().filter(|row| row.role == BOARD);
        let directors: BTreeSet<_> = directors.map(|row| &row.person).collect();
        let everybody: BTreeSet<_> = officers.filled().map(|row| &row.person).collect();
        let names: Vec<_> = everybody
            .difference(&directors)
            .map(|name| words.foreign(name))
            .collect();
        (!directors.is_empty() && !names.is_empty())
            .then(|| say!(words, "wizard-outside-board", names = words.list(names)))
    }

    /// Whether somebody with this title has been given fewer offices than the list names.
    fn is_unassigned(&self, title: &str) -> bool {
        let is_title = |office: &ListedOffice| matches!(office, ListedOffice::Other(other) if other.to_lowercase() == title);
        self.draft.members.all.iter().any(|member| {
            let listed = &member.row.details.offices;
            let chosen = self
                .draft
                .officers
                .filled()
                .filter(|row| row.person == member.label);
            listed.iter().any(is_title) && chosen.count() < listed.len()
        })
    }

    fn unknown_titles(&self) -> Option<String> {
        let words = &self.req.words;
        let officers = &self.draft.officers;
        let unused = officers
            .unknown
            .iter()
            .filter(|title| officers.filled().all(|row| row.role != **title))
            .filter(|title| self.is_unassigned(title));
        let titles: Vec<_> = unused.map(|title| words.quoted(title)).collect();
        (!titles.is_empty())
            .then(|| say!(words, "wizard-unknown-offices", titles = words.list(titles)))
    }
}
