//! The club that tests use: a members-only association with books in dollars, and the wizard's default rules.
//!
//! Its first person is the founder, treasurer and secretary. Its second has no office, and its third is the chair.
//! [`NewClub`] describes it. With a browser, `create` it, have the others `join`, and have everybody `confirm_officers`.
//! `Club` is a running site with one group.

#[cfg(feature = "site")]
mod joining;
#[cfg(feature = "site")]
mod members;
#[cfg(feature = "site")]
mod running;
#[cfg(feature = "site")]
mod steps;

use std::collections::BTreeMap;

#[cfg(feature = "site")]
pub use self::running::Club;
#[cfg(feature = "site")]
pub use self::steps::{confirm_officers, join, link_in, mail_invitations, open_invitation};
use crate::keys::key_of;

pub const HIKERS: [&str; 3] = ["Hana", "Hugo", "Hedy"];
pub const SWIMMERS: [&str; 3] = ["Sam", "Sue", "Sol"];

/// The offices of a club's first people.
const OFFICES: [&[&str]; 3] = [&["treasurer", "secretary"], &[], &["chair"]];

/// The wizard's last form, with the options that it preselects.
const ANSWERS: [(&str, &str); 8] = [
    ("stage", "money"),
    ("preset", "association"),
    ("currency", "USD"),
    ("privacy", "members"),
    ("list-kind", "members"),
    ("joint-rule", "ordinary"),
    ("election-ballots", "open"),
    ("button", "found"),
];

/// Returns the address at which a person is invited, such as `ada@example.org` for Ada Quill.
pub fn email_of(name: &str) -> String {
    let first_name = name.split(' ').next().unwrap();
    format!("{}@example.org", first_name.to_lowercase())
}

pub struct FoundingMember {
    pub name: String,
    pub offices: &'static [&'static str],
}

/// A founder's answers to the wizard.
pub struct NewClub {
    pub people: Vec<FoundingMember>,
    /// The founder's time zone, where no browser supplies one.
    pub zone: &'static str,
    answers: BTreeMap<String, String>,
    lists_keys: bool,
}

impl NewClub {
    /// The first person is the founder, who invites the others by email.
    pub fn new(name: &str, people: &[&str]) -> Self {
        let mut club = Self {
            people: Vec::new(),
            zone: "UTC",
            answers: BTreeMap::new(),
            lists_keys: false,
        };
        for (place, name) in people.iter().enumerate() {
            club.people.push(FoundingMember {
                name: (*name).to_owned(),
                offices: OFFICES.get(place).copied().unwrap_or_default(),
            });
        }
        club.with(&ANSWERS)
            .with(&[("name", name), ("own-name", people[0])])
    }

    /// Adds or replaces fields of the wizard. The field `members` replaces the list of people and their offices.
    #[must_use]
    pub fn with(mut self, answers: &[(&str, &str)]) -> Self {
        for &(field, value) in answers {
            self.answers.insert(field.to_owned(), value.to_owned());
        }
        self
    }

    /// Lists everybody's key, so that they are members without an invitation. They get no mail.
    #[must_use]
    pub fn with_keys(mut self) -> Self {
        self.lists_keys = true;
        self
    }

    /// Leaves every office vacant.
    #[must_use]
    pub fn without_officers(mut self) -> Self {
        for person in &mut self.people {
            person.offices = &[];
        }
        self
    }

    pub fn answer(&self, field: &str) -> &str {
        &self.answers[field]
    }

    /// Returns the fields of the form `plan` at `/found/group`.
    pub fn fields(&self) -> BTreeMap<String, String> {
        let mut fields = self.answers.clone();
        fields
            .entry("members".to_owned())
            .or_insert_with(|| self.list());
        fields
    }

    fn list(&self) -> String {
        let has_officers = self.people.iter().any(|person| !person.offices.is_empty());
        let column_count = if has_officers { 3 } else { 2 };
        let contact_heading = if self.lists_keys { "Wallet" } else { "Email" };
        let contact_of = if self.lists_keys { key_of } else { email_of };
        let mut rows = vec![["Name", contact_heading, "Office"][..column_count].join(";")];
        // The founder needs a row only for a key or an office.
        let first = usize::from(!has_officers && !self.lists_keys);
        for FoundingMember { name, offices } in &self.people[first..] {
            let cells = [name.clone(), contact_of(name), offices.join(", ")];
            rows.push(cells[..column_count].join(";"));
        }
        rows.join("\n")
    }
}
