//! The form field for a list of members that is pasted from a spreadsheet.

use std::collections::{BTreeMap, HashSet};

use folkmoot_api::limits::{MAX_INVITATIONS, MAX_SEATS_A_MESSAGE, MAX_WALLETS};
use folkmoot_api::msg::SeatSpec;
use folkmoot_api::wallet::Holder;
use folkmoot_input::members::{
    Fault, ListFileError, Member, MemberList, decode_list, split_wallets,
};
use folkmoot_input::{DecodeError, WorkbookError};
use folkmoot_mail::public_address;
use folkmoot_presets::DUES_FEDERATION;
use folkmoot_services::founding::Person;
use folkmoot_words::{csv, say};
use sha2::{Digest, Sha256};

use super::list_reading::AnsweredList;
use super::list_rows::{Lines, row_number};
use super::{Control, Figures, Form, LIST_ANSWER, Layout, ListQuestions, Page};
use crate::request::{RequestContext, Submission};

const FIELD: &str = "members";
/// The hidden field with the hash of the notices that the visitor has seen.
const NOTICES_SEEN: &str = "members-notices";
/// The most rows of invitees that are reported at once.
const MAX_ERRORS: usize = 20;

/// A list of people, some of whom have to be invited.
#[derive(Default)]
pub(crate) struct People {
    /// The rows with a wallet.
    pub(crate) seats: Vec<SeatSpec>,
    /// The row of each seat.
    pub(crate) seat_rows: Vec<Member>,
    pub(crate) invitees: Vec<Person>,
    /// The row of each invitee.
    pub(crate) rows: Vec<Member>,
    pub(crate) notices: Vec<String>,
    /// Warnings about invitees who share a name or an address.
    pub(crate) repeats: Vec<String>,
    /// By each row's line.
    figures: BTreeMap<usize, Figures>,
    line_count: usize,
}

impl People {
    /// Reads the posted list again. It is empty if the list has errors.
    pub(crate) fn posted(req: &RequestContext) -> Self {
        let text = req.form_value(FIELD).trim_start_matches(['\r', '\n']);
        read_people(req, AnsweredList::new(req, text)).unwrap_or_default()
    }

    /// Names the people on these rows who can only be invited on paper.
    pub(crate) fn paper_notice<'r>(
        req: &RequestContext,
        rows: impl Iterator<Item = &'r Member>,
    ) -> Option<String> {
        let on_paper: Vec<_> = rows.filter(|row| row.email.is_none()).cloned().collect();
        (!on_paper.is_empty()).then(|| req.words.list_without_email(&on_paper))
    }

    /// Returns the number of the row in the file, which two people can share.
    pub(crate) fn number_of(&self, row: &Member) -> usize {
        row_number(row.line, self.line_count)
    }

    pub(crate) fn figures_of(&self, row: &Member) -> Figures {
        self.figures.get(&row.line).cloned().unwrap_or_default()
    }
}

impl ListQuestions {
    /// For a screen that draws the field of [`Form::people`] itself.
    pub(crate) fn posted(req: &RequestContext) -> Self {
        AnsweredList::new(req, req.form_value(FIELD)).questions
    }
}

impl From<Vec<SeatSpec>> for People {
    fn from(seats: Vec<SeatSpec>) -> Self {
        Self {
            seats,
            ..Self::default()
        }
    }
}

impl Form<'_> {
    /// Adds the optional address of one person who is to be invited.
    pub(crate) fn newcomer_email(&mut self) -> Option<String> {
        let req = self.req;
        let read = |text: &str| public_address(text).ok_or_else(|| req.t("fault-mail"));
        let address =
            self.optional(|form| form.field("newcomer-email", Control::Line(Vec::new()), read));
        address.map(|address| address.to_string())
    }

    /// Adds the list of members. The next page must call [`Page::member_notices`].
    pub(crate) fn members(&mut self) -> Option<Vec<SeatSpec>> {
        let req = self.req;
        self.cells(FIELD, |text| read(req, text))
            .map(|(seats, _)| seats)
    }

    /// Adds a list in which rows may have an email address instead of a wallet. It can also be uploaded as a file.
    pub(crate) fn people(&mut self) -> Option<People> {
        let req = self.req;
        let mut questions = ListQuestions::default();
        let people = self.cells(FIELD, |text| {
            let mut answered = AnsweredList::new(req, text);
            questions = std::mem::take(&mut answered.questions);
            if !questions.are_answered() {
                return Err(req.t("list-needs-answers"));
            }
            read_people(req, answered)
        });
        self.lay_out(Layout::List(questions));
        if let Err(error) = decode_list(&req.file) {
            let fault = match error {
                ListFileError::Workbook(WorkbookError::TooLarge { limit_mb }) => {
                    say!(req.words, "list-workbook-too-large", limit = limit_mb)
                }
                ListFileError::Decode(DecodeError::Encoding { line }) => {
                    say!(req.words, "fault-encoding", line = line)
                }
                _ => req.t("list-unknown-file"),
            };
            self.replace_error(FIELD, fault);
        }
        people
    }

    /// Adds the list of members to a form that redirects. If there are notices, the form shows them and must be sent again.
    pub(crate) fn confirmed_members(&mut self) -> Option<Vec<SeatSpec>> {
        let req = self.req;
        let (seats, notices) = self.cells(FIELD, |text| read(req, text))?;
        self.confirm_notices(&notices);
        Some(seats)
    }

    /// Shows the notices about a list as an error, until the form is sent again with the same notices.
    pub(crate) fn confirm_notices(&mut self, notices: &[String]) {
        let req = self.req;
        if notices.is_empty() || !self.is_sent() {
            return;
        }
        if !self.has_seen(notices) {
            let notices = notices.join("\n");
            self.add_error(
                FIELD,
                format!("{notices}\n{}", say!(req.words, "list-confirm")),
            );
        }
    }

    /// Whether the form was sent from a page that showed these same notices.
    pub(crate) fn has_seen(&mut self, notices: &[String]) -> bool {
        let hash = format!("{:x}", Sha256::digest(notices.join("\n")));
        self.hidden_field(NOTICES_SEEN, &hash) == hash
    }
}

impl RequestContext {
    /// Treats a file that was uploaded with a list of members as if it had been pasted.
    pub(crate) fn paste_uploaded_list(&mut self) {
        if let Some(list) = self.posted.get_mut(FIELD)
            && let Ok(text) = decode_list(&self.file)
            && !text.is_empty()
        {
            *list = text;
        }
    }
}

impl Page<'_> {
    /// Warns of anything that was left out of the posted list of members, or assumed about it.
    pub(crate) fn member_notices(&mut self) {
        let people = People::posted(self.req);
        let on_paper = People::paper_notice(self.req, people.rows.iter());
        let notices = people
            .notices
            .into_iter()
            .chain(on_paper)
            .chain(people.repeats);
        notices.for_each(|notice| self.warning(notice));
    }
}

/// Rewrites a valid list with only the columns that become part of a seat.
fn public_columns(text: &str) -> String {
    let (members, _) = MemberList::parse(text).members().unwrap_or_default();
    let rows = members.into_iter().map(|member| {
        [
            member.name,
            member.wallet.unwrap_or_default(),
            member.standing.as_str().to_owned(),
            member
                .weight
                .map(|weight| weight.to_string())
                .unwrap_or_default(),
        ]
    });
    csv(["name", "wallet", "standing", "fixed_weight"], rows)
}

/// Returns the seats and the notices, or an explanation for each row that has a problem.
fn read(req: &RequestContext, text: &str) -> Result<(Vec<SeatSpec>, Vec<String>), String> {
    match MemberList::parse(text) {
        list if list.row_count() == 0 => Err(req.t("list-empty")),
        list => seats(req, text, list, "list-no-wallet"),
    }
}

/// Refuses a list that has nobody left, or too many people.
fn check_row_count(req: &RequestContext, answered: &AnsweredList<'_>) -> Result<(), String> {
    let words = &req.words;
    match answered.list.row_count() {
        0 if answered.causes.is_empty() => Err(req.t("list-empty")),
        0 => {
            let causes = words.list(answered.causes.clone());
            Err(say!(words, "list-nobody-left", causes = causes))
        }
        count if count > MAX_INVITATIONS as usize => Err(say!(
            words,
            "fault-rows",
            limit = MAX_INVITATIONS,
            count = count
        )),
        _ => Ok(()),
    }
}

fn read_people(req: &RequestContext, answered: AnsweredList<'_>) -> Result<People, String> {
    if !answered.faults.is_empty() {
        let faults = answered.faults.into_values().take(MAX_ERRORS);
        return Err(faults.collect::<Vec<_>>().join("\n"));
    }
    check_row_count(req, &answered)?;
    let text = answered.text;
    let mut list = answered.list;
    let repeats = list.repeated_invitees();
    let (mut rows, on_paper) = (list.take_invitees(), list.take_without_email());
    let seat_rows: Vec<_> = list.people().cloned().collect();
    let (seats, mut notices) = seats(req, text, list, "list-no-email")?;
    notices.extend(answered.notices);
    rows.extend(on_paper);
    rows.sort_by_key(|row| row.line);
    let (mut seen, mut invitees, mut errors) = (HashSet::new(), Vec::new(), Vec::new());
    for row in &rows {
        let email = match row.email.as_deref() {
            Some(cell) => public_address(cell).map(|one| one.to_string()),
            None => Some(String::new()),
        };
        let fault = match email {
            None => "fault-invitee-email",
            Some(_) if row.weight.is_some_and(|weight| weight != 1) && !founds_federation(req) => {
                "fault-invitee-weight"
            }
            // People who share an address each get an invitation.
            Some(ref email)
                if !answered.is_reviewed
                    && !seen.insert((row.name.to_lowercase(), email.to_lowercase())) =>
            {
                "fault-invitee-twice"
            }
            Some(email) => {
                let (name, standing) = (row.name.clone(), row.standing);
                invitees.push(Person {
                    name,
                    email,
                    standing,
                });
                continue;
            }
        };
        errors.extend(
            (errors.len() < MAX_ERRORS).then(|| in_row(req, text, row.line, &req.t(fault))),
        );
    }
    if !errors.is_empty() {
        return Err(errors.join("\n"));
    }
    Ok(People {
        seats,
        seat_rows,
        invitees,
        rows,
        notices,
        figures: answered.figures,
        line_count: text.lines().count(),
        repeats: repeats
            .iter()
            .map(|one| req.words.list_notice(one))
            .collect(),
    })
}

pub(super) fn founds_federation(req: &RequestContext) -> bool {
    req.form_value("preset") == DUES_FEDERATION.name()
}

/// `no_wallet` is the key of the message for a row that has no wallet.
fn seats(
    req: &RequestContext,
    text: &str,
    list: MemberList,
    no_wallet: &str,
) -> Result<(Vec<SeatSpec>, Vec<String>), String> {
    let (words, count) = (&req.words, list.row_count());
    if count > MAX_SEATS_A_MESSAGE {
        return Err(say!(
            words,
            "fault-rows",
            limit = MAX_SEATS_A_MESSAGE,
            count = count
        ));
    }
    let has_chooser = !list.columns().is_empty();
    let (seats, notices) = list.seats(|cell| holder(req, cell)).map_err(|problems| {
        words.list_problems(&problems, |problem, error| {
            let error = match problem.fault {
                Fault::NoWallet => req.t(no_wallet),
                Fault::UnknownColumns if has_chooser => return req.t("columns-no-name"),
                _ => error,
            };
            in_row(req, text, problem.line, &error)
        })
    })?;
    let notices = notices.iter().map(|notice| words.list_notice(notice));
    Ok((seats, notices.collect()))
}

fn in_row(req: &RequestContext, text: &str, line: usize, fault: &str) -> String {
    let lines = Lines::of(text);
    say!(
        req.words,
        "fault-in-row",
        row = row_number(line, lines.count()),
        line = lines.quote(req, line),
        fault = fault
    )
}

fn holder(req: &RequestContext, cell: &str) -> Result<Holder, String> {
    let is_possible = |(signatures, wallets): &(u8, Vec<&str>)| {
        wallets.len() <= MAX_WALLETS && (1..=wallets.len()).contains(&usize::from(*signatures))
    };
    // Read as a single wallet, an impossible combination gets the usual error.
    let (signatures, wallets) = split_wallets(cell)
        .filter(is_possible)
        .unwrap_or((1, vec![cell]));
    let wallets = wallets.into_iter().map(|wallet| req.read_wallet(wallet));
    Ok(Holder::Keys {
        wallets: wallets.collect::<Result<_, _>>()?,
        signatures,
    })
}

impl Submission {
    /// Like [`Submission::of`], for a form that is stored where others can read it. A list of members loses its private columns.
    pub(crate) fn shared(req: &RequestContext) -> Self {
        let mut submission = Self::of(req);
        submission
            .values
            .retain(|name, _| !name.starts_with(LIST_ANSWER));
        if req.form_value("form") == "invite" {
            // The list is stored once, with its invitations. See [`crate::signing::member_list::restore_list`].
            submission.values.remove(FIELD);
        } else if let Some(list) = submission.values.get_mut(FIELD) {
            *list = public_columns(list);
        }
        submission
    }
}
