//! The founding members, with the dates and amounts that their list gives.

use std::collections::HashMap;

use folkmoot_input::members::Member;
use folkmoot_services::founding::{Listed, PersonDetails};
use jiff::civil::Date;

use crate::ui::{People, Question};

pub(super) struct FoundingMember {
    /// A founder who isn't in the list has a row with only a name.
    pub(super) row: Member,
    /// The name, with the address or the row if somebody else has the same name.
    pub(super) label: String,
    pub(super) term_end: Option<Date>,
    pub(super) details: PersonDetails,
}

pub(super) struct FoundingMembers {
    pub(super) all: Vec<FoundingMember>,
    /// Asks which row is the founder's.
    pub(super) own_row: Option<Question>,
}

impl FoundingMembers {
    pub(super) fn new(people: &People, own_row: Option<Question>) -> Self {
        let seated = (0..).map(Listed::Seat).zip(&people.seat_rows);
        let invited = (0..).map(Listed::Invitee).zip(&people.rows);
        let all = seated.chain(invited).map(|(person, row)| {
            let figures = people.figures_of(row);
            FoundingMember {
                row: row.clone(),
                label: row.name.clone(),
                term_end: figures.term_end,
                details: PersonDetails {
                    person,
                    offices: Vec::new(),
                    joined_on: figures.joined_on,
                    share: figures.share.unwrap_or_default(),
                    owed: figures.owed.unwrap_or_default(),
                    dues: figures.dues.map(i64::unsigned_abs),
                    votes: None,
                },
            }
        });
        let mut members = Self {
            all: all.collect(),
            own_row,
        };
        members.label_namesakes();
        members
    }

    fn label_namesakes(&mut self) {
        let mut counts: HashMap<String, usize> = HashMap::new();
        for member in &self.all {
            *counts.entry(member.label.clone()).or_default() += 1;
        }
        for member in &mut self.all {
            if counts[&member.label] > 1 {
                let row = &member.row;
                let distinction = row.email.clone().unwrap_or_else(|| row.line.to_string());
                member.label = format!("{} ({distinction})", row.name);
            }
        }
    }
}
