//! The rows in which a founder chooses each office, its holder and the end of the first term.
//!
//! They start with the offices in the list of members. The founder's changes then count, until the list's offices change.

use folkmoot_api::charter::{CharterSpec, Filling, Role};
use folkmoot_api::founding::MAX_OFFICERS;
use folkmoot_api::special_rules::is_unlimited_role;
use folkmoot_input::members::ListedOffice;
use folkmoot_presets::officers::{BOARD, CHAIR, SECRETARY, TREASURER};
use folkmoot_rules::Seconds;
use folkmoot_services::books::date_of;
use folkmoot_services::founding::FirstTerm;
use folkmoot_services::secret::id_of;
use folkmoot_words::say;

use super::people::FoundingMember;
use crate::request::RequestContext;

/// Starts the name of each of these fields.
pub(super) const PREFIX: &str = "first-officer-";
/// A list often gives only the month in which a term ends. An end this far past a whole term is moved back to it.
pub(super) const TERM_SLACK: Seconds = Seconds::days(35);
/// The field with the day of the next annual meeting.
const MEETING: &str = "first-officer-meeting";
/// A new organisation's first annual meeting is usually due within 18 months.
const MAX_UNTIL_MEETING: Seconds = Seconds::days(550);
/// How many empty rows for directors are offered at a time.
const SPARE_ROWS: usize = 3;
/// The most rows with an unknown title. A longer list has jobs in that column.
const MAX_UNKNOWN: usize = 12;

#[derive(Default)]
pub(super) struct OfficerRow {
    /// Empty for no office.
    pub(super) role: String,
    /// The person's label, or empty for nobody.
    pub(super) person: String,
    /// Such as `2028-05-31`. If it is empty, the term ends at the next annual meeting, or else is a whole one.
    pub(super) until: String,
}

#[derive(Default)]
pub(super) struct OfficerRows {
    pub(super) rows: Vec<OfficerRow>,
    /// The roles that can be chosen.
    pub(super) roles: Vec<String>,
    /// The list's titles that aren't roles. Choosing one creates the role.
    pub(super) unknown: Vec<String>,
    /// A hash of the list's offices.
    pub(super) source: String,
    /// The day of the next annual meeting, as it was typed. It may be empty.
    pub(super) meeting: String,
}

/// Returns the end of the last day that fits into a term that starts now.
fn latest_end(req: &RequestContext, term: Seconds) -> u64 {
    let last_day = date_of(req.services(), term.after(req.now()));
    let start = req.words.read_date(&last_day.to_string());
    start.unwrap_or_default().saturating_sub(1)
}

impl OfficerRow {
    pub(super) fn end(&self, req: &RequestContext) -> Option<u64> {
        req.words.read_end_of_day(&self.until)?.checked_sub(1)
    }

    /// `meeting` is the end of the day of the next annual meeting.
    fn term(
        &self,
        req: &RequestContext,
        role: &Role,
        meeting: Option<u64>,
    ) -> Result<FirstTerm, String> {
        let words = &req.words;
        let mut term = FirstTerm {
            role: role.name.clone(),
            until: None,
        };
        if self.until.is_empty() {
            // No meeting ends a turn, or an office that has no term.
            let length = role.term.filter(|_| role.filling != Filling::Rotation);
            let limits = meeting.zip(length);
            term.until = limits.map(|(meeting, length)| meeting.min(latest_end(req, length)));
            return Ok(term);
        }
        let end = self
            .end(req)
            .ok_or_else(|| say!(words, "fault-listed-day", cell = words.quoted(&self.until)))?;
        let day = words.full_date(end);
        if end <= req.now() {
            return Err(say!(words, "fault-first-term-over", day = day));
        }
        term.until = Some(end);
        if let Some(length) = role.term {
            let latest = latest_end(req, length);
            if end > TERM_SLACK.after(length.after(req.now())) {
                return Err(say!(
                    words,
                    "fault-first-term-long",
                    day = day,
                    latest = words.full_date(latest)
                ));
            }
            term.until = Some(end.min(latest));
        }
        Ok(term)
    }
}

impl OfficerRows {
    pub(super) fn read(
        req: &RequestContext,
        members: &[FoundingMember],
        charter: &CharterSpec,
    ) -> Self {
        let mut roles: Vec<_> = charter.roles.iter().map(|role| role.name.clone()).collect();
        roles.extend(charter.role(BOARD).is_none().then(|| BOARD.to_owned()));
        let officers = members
            .iter()
            .filter(|member| !member.row.details.offices.is_empty());
        let listed: Vec<_> = officers
            .map(|member| (&member.label, &member.row.details.offices, member.term_end))
            .collect();
        let mut read = Self {
            roles,
            source: id_of(&format!("{listed:?}")),
            meeting: req.form_value(MEETING).trim().to_owned(),
            ..Self::default()
        };
        for member in members {
            for office in &member.row.details.offices {
                read.add_listed(req, member, office);
            }
        }
        read.roles.extend(read.unknown.clone());
        read.roles.retain(|role| !is_unlimited_role(charter, role));
        if req.form_value(&format!("{PREFIX}source")) == read.source {
            read.rows = posted_rows(req);
        }
        read.add_empty_rows(req);
        read
    }

    fn add_listed(&mut self, req: &RequestContext, member: &FoundingMember, office: &ListedOffice) {
        let title = match office {
            ListedOffice::Usual(name) => (*name).to_owned(),
            ListedOffice::Other(title) => title.to_lowercase(),
        };
        let is_meant =
            |role: &&String| role.to_lowercase() == title || req.words.preset_text(role) == title;
        let role = self
            .roles
            .iter()
            .find(is_meant)
            .cloned()
            .unwrap_or_default();
        if role.is_empty() {
            if !self.unknown.contains(&title) && self.unknown.len() < MAX_OFFICERS {
                self.unknown.push(title);
            }
            if self.rows.iter().filter(|row| row.role.is_empty()).count() >= MAX_UNKNOWN {
                return;
            }
        }
        let is_repeat = self
            .rows
            .iter()
            .any(|row| row.role == role && row.person == member.label);
        if !is_repeat && self.rows.len() < 2 * MAX_OFFICERS {
            self.rows.push(OfficerRow {
                role,
                person: member.label.clone(),
                until: member
                    .term_end
                    .map(|day| day.to_string())
                    .unwrap_or_default(),
            });
        }
    }

    fn add_empty_rows(&mut self, req: &RequestContext) {
        let mut roles = vec![CHAIR, SECRETARY, TREASURER];
        roles.retain(|role| {
            self.roles.iter().any(|known| known == role)
                && self.rows.iter().all(|row| row.role != *role)
        });
        if req.form_value("button") == "more-officers" && self.rows.len() < MAX_OFFICERS {
            roles.extend([BOARD; SPARE_ROWS]);
        }
        self.rows.extend(roles.into_iter().map(|role| OfficerRow {
            role: role.to_owned(),
            ..OfficerRow::default()
        }));
    }

    pub(super) fn filled(&self) -> impl Iterator<Item = &OfficerRow> {
        self.rows
            .iter()
            .filter(|row| !row.role.is_empty() && !row.person.is_empty())
    }

    /// Returns the end of the day of the next annual meeting, if the founder has entered it.
    fn meeting_end(&self, req: &RequestContext) -> Result<Option<u64>, String> {
        let words = &req.words;
        if self.meeting.is_empty() {
            return Ok(None);
        }
        let Some(next_day) = words.read_end_of_day(&self.meeting) else {
            let cell = words.quoted(&self.meeting);
            return Err(say!(words, "fault-listed-day", cell = cell));
        };
        let end = next_day.saturating_sub(1);
        let latest = latest_end(req, MAX_UNTIL_MEETING);
        if end <= req.now() || end > latest {
            return Err(say!(
                words,
                "fault-first-meeting",
                day = words.full_date(end),
                latest = words.full_date(latest)
            ));
        }
        Ok(Some(end))
    }

    /// Gives the members their offices, and returns a sentence for each row that the rules don't allow.
    pub(super) fn assign(
        &self,
        req: &RequestContext,
        members: &mut [FoundingMember],
        charter: &CharterSpec,
    ) -> Vec<String> {
        let words = &req.words;
        let count = self.filled().count();
        if count > MAX_OFFICERS {
            return vec![say!(
                words,
                "fault-first-officers-many",
                limit = MAX_OFFICERS,
                count = count
            )];
        }
        let meeting = match self.meeting_end(req) {
            Ok(end) => end,
            Err(fault) => return vec![fault],
        };
        let mut errors = Vec::new();
        for role in &charter.roles {
            let count = self.filled().filter(|row| row.role == role.name).count();
            if count > role.places as usize {
                let fault = say!(
                    words,
                    "fault-first-places",
                    limit = role.places,
                    count = count
                );
                errors.push(format!("{}: {fault}", words.preset_label(&role.name)));
            }
        }
        for row in self.filled() {
            if let Err(fault) = self.assign_row(req, row, meeting, members, charter) {
                errors.push(format!(
                    "{} ({}): {fault}",
                    words.foreign(&row.person),
                    words.preset_label(&row.role)
                ));
            }
        }
        errors
    }

    fn assign_row(
        &self,
        req: &RequestContext,
        row: &OfficerRow,
        meeting: Option<u64>,
        members: &mut [FoundingMember],
        charter: &CharterSpec,
    ) -> Result<(), String> {
        let role = charter
            .role(&row.role)
            .filter(|role| !is_unlimited_role(charter, &role.name));
        let role = role.ok_or_else(|| req.t("fault-first-role"))?;
        let member = members.iter_mut().find(|member| member.label == row.person);
        let offices = &mut member
            .ok_or_else(|| req.t("fault-first-person"))?
            .details
            .offices;
        if offices.iter().any(|office| office.role == row.role) {
            return Err(req.t("fault-first-twice"));
        }
        offices.push(row.term(req, role, meeting)?);
        Ok(())
    }
}

fn posted_rows(req: &RequestContext) -> Vec<OfficerRow> {
    let rows = (0..2 * MAX_OFFICERS + SPARE_ROWS).map(|index| {
        let value = |part: &str| {
            req.form_value(&format!("{PREFIX}{index}-{part}"))
                .trim()
                .to_owned()
        };
        OfficerRow {
            role: value("role"),
            person: value("person"),
            until: value("until"),
        }
    });
    rows.filter(|row| !row.role.is_empty() || !row.person.is_empty())
        .collect()
}
