//! Describes the new groups and a new relayer before anything is signed.

use folkmoot_api::changes::RuleChange;
use folkmoot_presets::default_bylaws;

use super::deployment::Deployment;
use super::group::Group;
use super::relayer::Relayer;
use super::wait;
use crate::chain::code::Code;
use crate::output::indent;
use crate::{CliError, display};

const BYLAWS_HINT: &str = "The bylaws of its preset are not included, and elections need them. Set `bylaws = true` to \
    add them.";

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
            let charter = &founding.group.charter;
            let mut own = founding.in_words(words);
            own.extend(wait::describe(group.skips_wait, &founding));
            own.push(words.first_heir(founding.heir(), deployer));
            own.push("Its rules:".to_owned());
            let mut rules = vec![display::charter(words, charter)];
            rules.extend(words.rule_changes(&[RuleChange::Delegation(charter.delegation)]));
            own.extend(indent(&rules.join("\n")).lines().map(str::to_owned));
            if group.has_bylaws {
                own.extend(words.bylaws(&default_bylaws(charter, "")));
            } else if group.needs_bylaws_hint {
                own.push(BYLAWS_HINT.to_owned());
            }
            lines.push(own.join("\n  "));
        }
        if let Some(relayer) = relayer.filter(|relayer| relayer.config.is_none()) {
            let folder = relayer.folder.display();
            lines.push(format!("Set up a relayer for these groups in {folder}."));
            if relayer.has_own_accounts() {
                lines.push("  Its account pays the fees of each group's own account.".to_owned());
            }
            if relayer.deposit.is_empty() && !relayer.is_funded {
                lines.push(
                    "  It has no coins for fees, and the file gives it no `deposit`.".to_owned(),
                );
            }
        }
        Ok(lines)
    }

    /// Warns that the deployer will vote, if it is a member of a group that has something to decide.
    pub fn note_on_voting(&self) -> Option<String> {
        let deployer = &self.session.address;
        let records = &self.manifest.groups;
        let has_seat = |address: &str| {
            let decider = records.iter().find(|record| record.address == address);
            let file = decider.and_then(|record| record.file.as_ref());
            file.is_some_and(|file| {
                file.members
                    .iter()
                    .any(|member| member.spec.brings(deployer))
            })
        };
        let votes = records.iter().any(|record| {
            record.file.as_ref().is_some_and(|file| {
                let mut edits = record.pending();
                edits.any(|edit| has_seat(file.decider(&record.address, &edit.key)))
            })
        });
        votes.then(|| {
            format!("Where {deployer} is a member, it proposes these changes and votes yes.")
        })
    }
}
