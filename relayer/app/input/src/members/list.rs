//! A parsed list, and the validation of its rows.

use std::collections::HashMap;

use folkmoot_api::limits::MAX_NAME;
use folkmoot_api::msg::{SeatSpec, Standing};
use folkmoot_api::wallet::Holder;
use folkmoot_rules::check_line;
use jiff::Timestamp;
use jiff::civil::Date;
use jiff::tz::TimeZone;

use super::details::Details;
use super::meaning::{LayoutDoubts, ListColumn};
use super::problem::{Column, Fault, Notice, Problem};
use super::question::{StatusAnswer, StatusQuestion};
use super::skipped::SkipReason;
use super::values::{self, has_email, has_full_email};
use crate::fold;

/// A list as it was read. Use [`MemberList::seats`] or [`MemberList::members`] to get its rows.
#[derive(Debug, Clone, Default)]
pub struct MemberList {
    members: Vec<Member>,
    problems: Vec<Problem>,
    /// The rows of a table of email addresses whose only problem is an empty address.
    without_email: Vec<Member>,
    skipped: Vec<SkippedRow>,
    pub(super) doubts: LayoutDoubts,
    pub(super) is_download: bool,
    pub(super) notices: Vec<Notice>,
    pub(super) questions: Vec<StatusQuestion>,
    pub(super) columns: Vec<ListColumn>,
}

/// One row of a list. It has a wallet, an email address or both, unless it comes from
/// [`MemberList::take_without_email`].
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Member {
    /// The line on which the row starts, counted from 1.
    pub line: usize,
    /// Valid as a seat's name, and free of email addresses.
    pub name: String,
    /// The cell as written. [`MemberList::seats`] validates it.
    pub wallet: Option<String>,
    /// The cell as written, which may not be a valid address. It must stay off the chain.
    pub email: Option<String>,
    /// `Core` if the list doesn't say.
    pub standing: Standing,
    /// Counts only in groups with fixed weights.
    pub weight: Option<u64>,
    /// The cell that says that the person is no longer a member, such as `Expired`.
    pub lapsed: Option<String>,
    /// The day in a column such as `Expires`.
    pub last_day: Option<Date>,
    /// Empty unless the list was read with [`MemberList::parse_with`].
    pub details: Details,
}

/// A row with content that is neither a person nor a problem.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct SkippedRow {
    /// Counted from 1.
    pub line: usize,
    /// It is only a guess, unless the row has no name.
    pub reason: SkipReason,
    /// The person that the row is if the guess is wrong. `None` if it has no valid name.
    pub person: Option<Member>,
}

impl MemberList {
    /// Counts the rows, including those with problems.
    pub fn row_count(&self) -> usize {
        self.members.len() + self.problems.len()
    }

    /// Returns the rows, whether or not they have wallets, and the notices.
    ///
    /// # Errors
    /// Every row that can't be read, in order.
    pub fn members(mut self) -> Result<(Vec<Member>, Vec<Notice>), Vec<Problem>> {
        self.problems.sort_by_key(|problem| problem.line);
        if !self.problems.is_empty() {
            return Err(self.problems);
        }
        Ok((self.members, self.notices))
    }

    /// Removes and returns the rows that have an email address but no wallet. Those people need an invitation.
    pub fn take_invitees(&mut self) -> Vec<Member> {
        let all = self
            .members
            .extract_if(.., |member| member.wallet.is_none());
        all.collect()
    }

    /// Removes and returns the rows that leave the email column empty, in a table that has no wallet column. Those people
    /// can be invited on paper. Unless they are taken, the rows are problems.
    pub fn take_without_email(&mut self) -> Vec<Member> {
        let taken = std::mem::take(&mut self.without_email);
        self.problems.retain(|problem| {
            taken
                .binary_search_by_key(&problem.line, |member| member.line)
                .is_err()
        });
        taken
    }

    /// Returns a seat for each row, and the notices. `holder` validates a wallet cell, or explains why it is invalid.
    ///
    /// # Errors
    /// Every row that can't be read, has no valid wallet or repeats a wallet, in order.
    pub fn seats(
        mut self,
        holder: impl Fn(&str) -> Result<Holder, String>,
    ) -> Result<(Vec<SeatSpec>, Vec<Notice>), Vec<Problem>> {
        if self.members.iter().any(|member| member.email.is_some()) {
            self.notices.push(Notice::UnusedEmails);
        }
        let repeated = repeated_names(&self.members);
        self.note(Notice::RepeatedNames, repeated);
        let (mut seats, mut first_lines) = (Vec::new(), HashMap::new());
        for member in std::mem::take(&mut self.members) {
            let line = member.line;
            match member.into_seat(&holder, &mut first_lines) {
                Ok(seat) => seats.push(seat),
                Err(fault) => self.problems.push(Problem { line, fault }),
            }
        }
        self.members().map(|(_, notices)| (seats, notices))
    }

    /// Warns of the people to invite who share a name or an address. Call it before any rows are taken.
    pub fn repeated_invitees(&self) -> Vec<Notice> {
        let rows = self.members.iter().chain(&self.without_email);
        let invitees: Vec<_> = rows.filter(|row| row.wallet.is_none()).cloned().collect();
        let mut list = Self::default();
        list.note(Notice::RepeatedNames, repeated_names(&invitees));
        let address = |member: &Member| member.email.as_deref().map(str::to_lowercase);
        list.note(Notice::SharedAddresses, repeated(&invitees, address));
        list.notices
    }

    /// Removes and returns the questions about values that may decide who votes, column by column.
    pub fn take_questions(&mut self) -> Vec<StatusQuestion> {
        std::mem::take(&mut self.questions)
    }

    /// Returns how [`Self::parse_with`] read each column. A list that isn't a table has none.
    pub fn columns(&self) -> &[ListColumn] {
        &self.columns
    }

    /// Returns the rows that have a valid name, with or without an address.
    pub fn people(&self) -> impl Iterator<Item = &Member> {
        self.members.iter().chain(&self.without_email)
    }

    /// Returns the questions that [`Self::parse_with`] has about the table's shape.
    pub const fn doubts(&self) -> &LayoutDoubts {
        &self.doubts
    }

    /// Whether the list has the headings of the site's own download, in which each row is a different entry.
    pub const fn is_download(&self) -> bool {
        self.is_download
    }

    /// Removes and returns the skipped rows in order, with the notice about them. The caller must show them.
    pub fn take_skipped(&mut self) -> Vec<SkippedRow> {
        self.notices
            .retain(|notice| !matches!(notice, Notice::SkippedLines(_)));
        std::mem::take(&mut self.skipped)
    }

    /// Takes people whose rows were skipped or left out. Their lines must not be in the list.
    pub fn include(&mut self, people: Vec<Member>) {
        for person in people {
            if person.wallet.is_none() && person.email.is_none() {
                self.keep_without_email(person.clone());
            }
            self.add(person.line, Ok(person));
        }
        self.members.sort_by_key(|member| member.line);
        self.without_email.sort_by_key(|member| member.line);
    }

    /// Applies an answer to the rows that a question is about.
    pub fn answer(&mut self, question: &StatusQuestion, answer: StatusAnswer) {
        // `No` or a date says little without its heading.
        let is_plain = question.value.len() > 3 && !question.is_departure;
        let reason = match &question.column {
            Column::Heading(heading) if !is_plain => format!("{heading}: {}", question.value),
            _ => question.value.clone(),
        };
        self.answer_rows(&question.lines, answer, &reason);
    }

    /// Returns the lines that the spreadsheet hides, in order, which no longer count as lapsed. Call it straight
    /// after [`Self::parse_with`].
    pub fn take_hidden(&mut self) -> Vec<usize> {
        self.notices
            .retain(|notice| !matches!(notice, Notice::Lapsed(_)));
        let all = self.members.iter_mut().chain(&mut self.without_email);
        let mut lines: Vec<_> = all
            .filter_map(|member| member.lapsed.take().map(|_| member.line))
            .collect();
        lines.sort_unstable();
        lines
    }

    /// Applies an answer to the rows on these lines, which must be in order. Former members keep the `reason`.
    pub fn answer_rows(&mut self, lines: &[usize], answer: StatusAnswer, reason: &str) {
        let is_other = |line: &usize| lines.binary_search(line).is_err();
        if answer == StatusAnswer::Voter {
            return;
        }
        self.notices
            .retain(|notice| !matches!(notice, Notice::IgnoredStanding { .. }));
        if answer == StatusAnswer::LeaveOut {
            self.members.retain(|member| is_other(&member.line));
            self.without_email.retain(|member| is_other(&member.line));
            // A broken quotation may have swallowed other people's rows.
            self.problems
                .retain(|problem| is_other(&problem.line) || problem.fault == Fault::OpenQuote);
        }
        for member in self.on_lines(lines) {
            member.standing = answer.limit(member.standing);
            member.weight = None;
            if answer == StatusAnswer::Left {
                member.lapsed = Some(reason.chars().take(60).collect());
            }
        }
    }

    fn on_lines(&mut self, lines: &[usize]) -> impl Iterator<Item = &mut Member> {
        let all = self.members.iter_mut().chain(&mut self.without_email);
        all.filter(|member| lines.binary_search(&member.line).is_ok())
    }

    pub(super) fn mark_lapsed(&mut self, lines: &[usize], reason: &str) {
        let mut marked = Vec::new();
        for member in self
            .on_lines(lines)
            .filter(|member| member.lapsed.is_none())
        {
            member.lapsed = Some(reason.to_owned());
            marked.push(member.line);
        }
        self.note(Notice::Lapsed, marked);
    }

    /// Counts the rows whose name can't be told from their other cells.
    pub(super) fn unclear_rows(&self) -> usize {
        let is_unclear = |problem: &&Problem| problem.fault == Fault::NeedsHeadings;
        self.problems.iter().filter(is_unclear).count()
    }

    pub(super) fn add(&mut self, line: usize, row: Result<Member, Fault>) {
        let row = row.and_then(|member| match (&member.wallet, &member.email) {
            (None, None) => Err(Fault::NoWallet),
            _ => member.checked(),
        });
        match row {
            Ok(member) => self.members.push(Member { line, ..member }),
            Err(fault) => self.problems.push(Problem { line, fault }),
        }
    }

    /// Keeps a row for [`Self::take_without_email`], if its name is valid. Rows must arrive in order.
    pub(super) fn keep_without_email(&mut self, member: Member) {
        self.without_email.extend(member.checked());
    }

    pub(super) fn skip(&mut self, line: usize, reason: SkipReason, person: Option<Member>) {
        let person = person.and_then(|person| person.checked().ok());
        self.skipped.push(SkippedRow {
            line,
            reason,
            person: person.map(|person| Member { line, ..person }),
        });
    }

    /// Adds a notice about some lines or columns, if there are any.
    pub(super) fn note<T>(&mut self, notice: fn(Vec<T>) -> Notice, about: Vec<T>) {
        if !about.is_empty() {
            self.notices.push(notice(about));
        }
    }
}

/// Returns the lines of the members who share a name, ignoring case, accents and punctuation.
fn repeated_names(members: &[Member]) -> Vec<usize> {
    repeated(members, |member| {
        let name = Some(fold::key(&member.name)).filter(|key| !key.is_empty());
        name.or_else(|| Some(member.name.clone()))
    })
}

/// Returns the lines of the members who share a key. Those with the same key are adjacent.
fn repeated(members: &[Member], key: impl Fn(&Member) -> Option<String>) -> Vec<usize> {
    let mut by_key: HashMap<String, Vec<usize>> = HashMap::new();
    for member in members {
        if let Some(key) = key(member) {
            by_key.entry(key).or_default().push(member.line);
        }
    }
    let mut repeated: Vec<Vec<usize>> = by_key
        .into_values()
        .filter(|lines| lines.len() > 1)
        .collect();
    repeated.sort_unstable();
    repeated.concat()
}

impl Member {
    /// Returns the cell that says that the person's membership ended before `now`, in Unix seconds.
    pub fn lapse(&self, now: u64) -> Option<String> {
        let now = Timestamp::from_second(now.cast_signed()).unwrap_or_default();
        let today = TimeZone::UTC.to_datetime(now).date();
        let ended = self.last_day.filter(|day| *day < today);
        (self.lapsed.clone()).or_else(|| ended.map(|day| day.to_string()))
    }

    pub(super) fn checked(self) -> Result<Self, Fault> {
        let parts = self.name.split(['\n', '\t']).map(str::trim);
        let parts: Vec<&str> = parts.filter(|part| !part.is_empty()).collect();
        let name = parts.join(" ");
        let holder = self.wallet.as_deref().unwrap_or_default();
        let is_person = !holder.starts_with("group:") && !holder.starts_with("contract:");
        let has_address = if is_person { has_email } else { has_full_email };
        if has_address(&name) {
            Err(Fault::EmailInName)
        } else if name.is_empty() && self.email.is_some() {
            Err(Fault::EmailWithoutName)
        } else if name.is_empty() {
            Err(Fault::Name)
        } else if values::is_error(&name) {
            Err(Fault::ErrorAsName(name))
        } else if name.len() > MAX_NAME {
            Err(Fault::LongName(name))
        } else if check_line("name", &name).is_err() {
            Err(Fault::HiddenInName)
        } else {
            Ok(Self { name, ..self })
        }
    }

    fn into_seat(
        self,
        holder: impl Fn(&str) -> Result<Holder, String>,
        first_lines: &mut HashMap<String, usize>,
    ) -> Result<SeatSpec, Fault> {
        // A cell without letters, such as the number in a row of totals, isn't a mistyped wallet.
        let wallet = self
            .wallet
            .filter(|cell| cell.contains(char::is_alphabetic));
        let holder = holder(&wallet.ok_or(Fault::NoWallet)?).map_err(Fault::Wallet)?;
        for key in holder.keys() {
            if let Some(&first) = first_lines.get(key) {
                return Err(Fault::Duplicate { first });
            }
            first_lines.insert(key.to_owned(), self.line);
        }
        Ok(SeatSpec {
            name: self.name,
            holder,
            standing: self.standing,
            weight: self.weight,
        })
    }
}
