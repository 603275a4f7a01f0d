//! Describes a deployment before anything is signed.

use folkmoot_presets::default_bylaws;

use super::deployment::Deployment;
use super::group::Group;
use super::relayer::Relayer;
use super::wait;
use crate::chain::code::Code;
use crate::output::indent;
use crate::{CliError, display};

const BYLAWS_HINT: &str = "The bylaws of its preset are not included, and elections need them. Set `bylaws = true` before \
    the group is created, or adopt them later with `folkmoot bylaws propose`.";

impl Deployment<'_> {
    /// Describes the founding of these groups and the relayer, for the user to read before anything is signed.
    pub fn plan(
        &self,
        groups: &[&Group],
        code: &Code,
        relayer: Option<&Relayer>,
    ) -> Result<Vec<String>, CliError> {
        let (words, deployer) = (display::locale(), &self.session.address);
        let mut lines = Vec::new();
        for group in groups {
            let founding = self.founding(group, &code.info())?;
            let mut own = founding.in_words(words);
            own.extend(wait::describe(group.wait, &founding));
            own.push(words.first_heir(founding.heir(), deployer));
            own.push("Its rules:".to_owned());
            let rules = indent(&display::charter(words, &group.charter));
            own.extend(rules.lines().map(str::to_owned));
            if group.has_bylaws {
                own.extend(words.bylaws(&default_bylaws(&group.charter, "")));
            } else if group.needs_bylaws_hint {
                own.push(BYLAWS_HINT.to_owned());
            }
            let decisions = self.planned_decisions(group);
            if !decisions.is_empty() {
                own.push(format!(
                    "It will decide whether to {}.",
                    words.list(decisions)
                ));
                if founding
                    .group
                    .seats
                    .iter()
                    .any(|seat| seat.standing.is_core() && seat.brings(deployer))
                {
                    own.push(format!("{deployer} proposes that, and votes yes."));
                }
            }
            lines.push(own.join("\n  "));
        }
        if let Some(relayer) = relayer {
            let folder = relayer.folder.display();
            lines.push(format!("Set up a relayer for these groups in {folder}."));
            if relayer.has_own_accounts() {
                lines.push("  Its account pays the fees of each group's own account.".to_owned());
            }
            if !relayer.deposit.is_empty() {
                let coins = display::coins(&relayer.deposit);
                lines.push(format!("  {deployer} gives it {coins} for its fees."));
            } else if !relayer.is_funded {
                lines.push(
                    "  It has no coins for fees, and the file gives it no `deposit`.".to_owned(),
                );
            }
        }
        if lines.is_empty() {
            lines.push("All groups exist already.".to_owned());
        }
        Ok(lines)
    }

    /// Completes the sentence "It will decide whether to …".
    fn planned_decisions(&self, group: &Group) -> Vec<String> {
        let words = display::locale();
        let mut decisions = Vec::new();
        for other in &self.federation.groups {
            if other.member_groups().any(|(name, _)| name == group.name) {
                decisions.push(format!("join {}", words.quoted(&other.name)));
            }
            let oversight = other.oversight.as_ref();
            if oversight.is_some_and(|oversight| oversight.overseer == group.name) {
                decisions.push(format!("oversee {}", words.quoted(&other.name)));
            }
        }
        for name in &group.representatives {
            decisions.push(format!("make {} a representative", words.quoted(name)));
        }
        if let Some(oversight) = &group.oversight {
            let overseer = words.quoted(&oversight.overseer);
            decisions.push(format!("let {overseer} review its decisions"));
        }
        decisions
    }
}
