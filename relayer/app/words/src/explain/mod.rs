//! Explains a whole charter in plain language, for members who know nothing about contracts.
//!
//! Each of the charter's types is destructured exhaustively, so adding a field without explaining it is a compile
//! error.

mod changes;
mod consequences;
mod links;
mod membership;
mod procedure;
mod special_rules;
#[cfg(test)]
mod tests;

use folkmoot_api::bylaws::Bylaws;
use folkmoot_api::charter::{CharterSpec, Delegating};
use folkmoot_api::special_rules::SpecialRules;
use folkmoot_rules::Electorate;
use serde::Serialize;

use crate::say;
use crate::words::Words;

/// One section of a charter's explanation.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
pub struct Section {
    /// The section's heading.
    pub title: String,
    /// The sentences, each of which can be read on its own.
    pub lines: Vec<String>,
}

/// A group's current electorate, which lets an explanation give concrete numbers of votes.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Seated {
    /// All voting seats.
    pub all: Electorate,
    /// The voting seats that groups hold.
    pub groups: Electorate,
}

impl Words {
    /// Explains all of a group's rules, for both pages and commands. The special rules come first, because they
    /// are exceptions to the charter.
    pub fn explain_rules(
        &self,
        charter: &CharterSpec,
        special: &SpecialRules,
        bylaws: Option<&Bylaws>,
        seated: Option<Seated>,
    ) -> Vec<Section> {
        let mut sections = self.explain_special(special);
        sections.extend(self.explain(charter, seated));
        sections.extend(bylaws.map(|bylaws| Section {
            title: say!(self, "bylaws-heading"),
            lines: self.bylaws(bylaws),
        }));
        sections
    }

    /// Explains a charter and its consequences. A board's powers and the election rules aren't part of the charter.
    pub fn explain(&self, charter: &CharterSpec, seated: Option<Seated>) -> Vec<Section> {
        let CharterSpec {
            weighting,
            procedures,
            upstream,
            relay_buffer,
            execution_window,
            group_accounts,
            key_notice,
            weight_notice,
            trusted_code,
            sunset,
            heir,
            admission,
            contribution_denom,
            concerns_to_extend,
            roles,
            core_limit,
            delegation,
        } = charter;
        let section = |key: &str, lines| Section {
            title: say!(self, key),
            lines,
        };
        let timed = |keys: [&str; 2], time| {
            keys.map(|key| say!(self, key, time = self.time(time)))
                .to_vec()
        };
        let belonging = self.belonging(
            *weighting,
            contribution_denom.as_deref(),
            *key_notice,
            *weight_notice,
        );
        let mut sections = vec![
            section("belonging", belonging),
            section("roles", self.roles(roles, *core_limit)),
            section("deciding", self.deciding(procedures.len(), *delegation)),
        ];
        sections.extend(
            (1..)
                .zip(procedures)
                .map(|(number, one)| self.procedure(number, one, seated)),
        );
        sections.extend([
            section("upstream", self.upstream(upstream, seated)),
            section(
                "below",
                timed(["below-asked", "below-buffer"], *relay_buffer),
            ),
            section(
                "execution",
                timed(["execution-window", "execution-rescind"], *execution_window),
            ),
            section("trust", self.trust(group_accounts, trusted_code)),
            section(
                "admission",
                admission
                    .as_ref()
                    .map(|one| self.admission(one))
                    .unwrap_or_default(),
            ),
            section("ending", self.ending(*sunset, heir.as_deref())),
            section("houses", self.houses(procedures, *concerns_to_extend)),
            section("follows", self.consequences(charter)),
        ]);
        sections.retain(|section| !section.lines.is_empty());
        sections
    }

    fn deciding(&self, procedures: usize, delegation: Delegating) -> Vec<String> {
        let mut lines = vec![say!(self, "deciding-procedures", count = procedures)];
        lines.extend(self.messages_if([
            ("deciding-one-by-one", procedures > 1),
            ("deciding-keeps-rules", true),
            ("delegating", delegation != Delegating::Nowhere),
            ("delegating-own-first", delegation != Delegating::Nowhere),
            ("delegating-in-votes", delegation == Delegating::InVotes),
            (
                "delegating-everywhere",
                delegation == Delegating::Everywhere,
            ),
        ]));
        lines
    }

    /// Returns the messages whose condition is true.
    fn messages_if<const N: usize>(&self, keys: [(&str, bool); N]) -> Vec<String> {
        keys.into_iter()
            .filter(|(_, holds)| *holds)
            .map(|(key, _)| say!(self, key))
            .collect()
    }
}
