//! Explains the problems and notices of a member list.

use folkmoot_api::limits::{MAX_NAME, MAX_WEIGHT};
use folkmoot_input::members::{Column, Fault, Member, Notice, Problem, StatusQuestion};

use crate::say;
use crate::words::{Words, fitting_characters};

/// How many rows or columns one message names. A mistake in every row of a long list must not flood the screen.
const MAX_NAMED: usize = 20;

impl Words {
    /// Explains the first problems, one on each line, and counts the rest. `locate` adds the row to an explanation.
    pub fn list_problems(
        &self,
        problems: &[Problem],
        locate: impl Fn(&Problem, String) -> String,
    ) -> String {
        let named = problems.iter().take(MAX_NAMED);
        let mut lines: Vec<String> = named
            .map(|one| locate(one, self.list_fault(&one.fault)))
            .collect();
        if problems.len() > MAX_NAMED {
            lines.push(say!(
                self,
                "list-more-problems",
                count = problems.len() - MAX_NAMED
            ));
        }
        lines.join("\n")
    }

    /// Explains what the parser skipped or assumed.
    pub fn list_notice(&self, notice: &Notice) -> String {
        let rows = |lines: &[usize]| self.abridged(lines, usize::to_string);
        let columns = |all: &[Column]| self.abridged(all, |column| self.list_column(column));
        match notice {
            Notice::SkippedLines(lines) => say!(self, "list-skipped-lines", rows = rows(lines)),
            Notice::JoinedNames(lines) => say!(self, "list-joined-names", rows = rows(lines)),
            Notice::RepeatedNames(lines) => say!(self, "list-repeated-names", rows = rows(lines)),
            Notice::SharedAddresses(lines) => {
                say!(self, "list-shared-addresses", rows = rows(lines))
            }
            Notice::SeveralAddresses(lines) => {
                say!(self, "list-several-addresses", rows = rows(lines))
            }
            Notice::Lapsed(lines) => say!(self, "list-lapsed", rows = rows(lines)),
            Notice::IgnoredColumns(all) => {
                say!(self, "list-ignored-columns", columns = columns(all))
            }
            Notice::ReadAsName(all) => say!(self, "list-read-as-name", columns = columns(all)),
            Notice::SkippedWallets(lines) => say!(self, "list-skipped-wallets", rows = rows(lines)),
            Notice::IgnoredStanding {
                line,
                column,
                value,
            } => say!(
                self,
                "list-ignored-standing",
                row = line,
                column = self.quoted(column),
                value = self.quoted(value)
            ),
            Notice::ReadAsStanding(column) => {
                say!(self, "list-read-as-standing", column = self.quoted(column))
            }
            Notice::ReadAsWeight(column) => {
                say!(self, "list-read-as-weight", column = self.quoted(column))
            }
            Notice::UnusedEmails => say!(self, "list-unused-emails"),
        }
    }

    /// Names the people who can only be invited on paper.
    pub fn list_without_email(&self, people: &[Member]) -> String {
        let names = self.abridged(people, |one| self.quoted(&one.name));
        say!(self, "list-without-email", names = names)
    }

    /// Puts a person's row and name before a note about them.
    pub fn list_row(&self, row: usize, name: &str, note: &str) -> String {
        say!(self, "list-row", row = row, name = name, note = note)
    }

    /// Asks what a value in a list means.
    pub fn list_question(&self, question: &StatusQuestion) -> String {
        let column = self.list_column(&question.column);
        match question.value.as_str() {
            "" => say!(self, "list-ask-blank", column = column),
            value => say!(
                self,
                "list-ask-value",
                value = self.quoted(value),
                column = column
            ),
        }
    }

    /// Lists the first names, and counts the others.
    pub fn list_names(&self, names: &[&str]) -> String {
        self.abridged(names, |name| self.foreign(name))
    }

    fn list_column(&self, column: &Column) -> String {
        match column {
            Column::Heading(heading) => self.quoted(heading),
            Column::Number(number) => say!(self, "list-column", number = number),
        }
    }

    fn list_fault(&self, fault: &Fault) -> String {
        match fault {
            Fault::OpenQuote => say!(self, "list-open-quote"),
            Fault::Encoding => say!(self, "list-encoding"),
            Fault::Commented => say!(self, "list-commented"),
            Fault::AboveHeadings => say!(self, "list-above-headings"),
            Fault::NeedsHeadings => say!(self, "list-needs-headings"),
            Fault::ExtraCells => say!(self, "list-extra-cells"),
            Fault::Name => say!(self, "list-no-name"),
            Fault::EmailWithoutName => say!(self, "list-email-without-name"),
            Fault::LongName(name) => {
                let count = name.chars().count();
                let limit = fitting_characters(name, MAX_NAME);
                say!(self, "list-long-name", count = count, limit = limit)
            }
            Fault::HiddenInName => say!(self, "list-hidden-in-name"),
            Fault::ErrorAsName(value) => {
                say!(self, "list-error-as-name", value = self.quoted(value))
            }
            Fault::EmailInName => say!(self, "list-email-in-name"),
            Fault::NoWallet => say!(self, "list-no-wallet"),
            Fault::Wallet(reason) => reason.clone(),
            Fault::Duplicate { first } => say!(self, "fault-twice", row = first),
            Fault::Standing(value) => say!(self, "list-standing", value = self.quoted(value)),
            Fault::Weight(value) => say!(
                self,
                "list-weight",
                value = self.quoted(value),
                limit = MAX_WEIGHT
            ),
            Fault::SecondTable { name, wallet } => say!(
                self,
                "list-second-table",
                first = name.min(wallet),
                second = name.max(wallet)
            ),
            Fault::StandingWithoutHeading { column, value } => say!(
                self,
                "list-standing-without-heading",
                column = column,
                value = self.quoted(value)
            ),
            Fault::UnknownColumns => say!(self, "list-unknown-columns"),
        }
    }

    fn abridged<T>(&self, all: &[T], name: impl Fn(&T) -> String) -> String {
        let others = (all.len() > MAX_NAMED)
            .then(|| say!(self, "list-others", count = all.len() - MAX_NAMED));
        self.list(all.iter().take(MAX_NAMED).map(name).chain(others))
    }
}
