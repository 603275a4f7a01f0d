//! The form field for a list of members that is pasted from a spreadsheet.

use folkmoot_api::limits::{MAX_SEATS_A_MESSAGE, MAX_WALLETS};
use folkmoot_api::msg::SeatSpec;
use folkmoot_api::wallet::Holder;
use folkmoot_input::members::{MemberList, split_wallets};
use folkmoot_words::{csv, say};
use sha2::{Digest, Sha256};

use super::{Form, Page};
use crate::request::{RequestContext, Submission};

const FIELD: &str = "members";
/// The hidden field with the hash of the notices that the visitor has seen.
const NOTICES_SEEN: &str = "members-notices";
/// The most characters of a row that an error quotes.
const MAX_QUOTED: usize = 200;

impl Form<'_> {
    /// Adds the list of members. The next page must call [`Page::member_notices`].
    pub(crate) fn members(&mut self) -> Option<Vec<SeatSpec>> {
        let req = self.req;
        self.cells(FIELD, |text| read(req, text))
            .map(|(seats, _)| seats)
    }

    /// Adds the list of members to a form that redirects. If there are notices, the form shows them and must be sent again.
    pub(crate) fn confirmed_members(&mut self) -> Option<Vec<SeatSpec>> {
        let req = self.req;
        let (seats, notices) = self.cells(FIELD, |text| read(req, text))?;
        if notices.is_empty() || !self.is_sent() {
            return Some(seats);
        }
        let notices = notices.join("\n");
        let hash = format!("{:x}", Sha256::digest(&notices));
        if self.hidden_field(NOTICES_SEEN, &hash) != hash {
            self.add_error(
                FIELD,
                format!("{notices}\n{}", say!(req.words, "list-confirm")),
            );
        }
        Some(seats)
    }
}

impl Page<'_> {
    /// Warns of anything that was left out of the posted list of members, or assumed about it.
    pub(crate) fn member_notices(&mut self) {
        let text = self.req.form_value(FIELD).trim_start_matches(['\r', '\n']);
        let (_, notices) = read(self.req, text).unwrap_or_default();
        notices.into_iter().for_each(|notice| self.warning(notice));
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
    let (words, list) = (&req.words, MemberList::parse(text));
    match list.row_count() {
        0 => return Err(say!(words, "list-empty")),
        1..=MAX_SEATS_A_MESSAGE => {}
        count => {
            return Err(say!(
                words,
                "fault-rows",
                limit = MAX_SEATS_A_MESSAGE,
                count = count
            ));
        }
    }
    let (seats, notices) = list.seats(|cell| holder(req, cell)).map_err(|problems| {
        words.list_problems(&problems, |problem, error| {
            let line = text.lines().nth(problem.line - 1).unwrap_or_default();
            let line: String = line.trim().chars().take(MAX_QUOTED).collect();
            let line = words.quoted(&line.replace('\t', " "));
            say!(
                words,
                "fault-in-row",
                row = problem.line,
                line = line,
                fault = error
            )
        })
    })?;
    Ok((
        seats,
        notices
            .iter()
            .map(|notice| words.list_notice(notice))
            .collect(),
    ))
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
        if let Some(list) = submission.values.get_mut(FIELD) {
            *list = public_columns(list);
        }
        submission
    }
}
