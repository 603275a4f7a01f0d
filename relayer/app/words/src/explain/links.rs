//! Explains joint decisions, houses, trusted accounts, admission and dissolution.

use cosmwasm_std::HexBinary;
use folkmoot_api::charter::{Admission, Procedure, Refer, RequiredDocument, UpstreamPolicy};
use folkmoot_rules::{QuorumMissed, ReviewMode, Rule, ThresholdMissed, Translation};

use super::Seated;
use crate::heir::is_nobody;
use crate::say;
use crate::words::Words;

impl Words {
    pub(super) fn upstream(
        &self,
        UpstreamPolicy { round, translation }: &UpstreamPolicy,
        seated: Option<Seated>,
    ) -> Vec<String> {
        let mut lines = vec![say!(self, "upstream-own-vote")];
        lines.extend(self.round(round, seated.map(|seated| seated.all)));
        lines.extend(self.translation(&round.rule, translation));
        lines.push(say!(self, "upstream-no-blocks"));
        lines
    }

    /// Explains how the members' result becomes the group's vote in a joint group.
    pub fn translation(&self, rule: &Rule, translation: &Translation) -> [String; 3] {
        let keys = match translation {
            Translation::Split {} => ["split-as-voted", "split-too-few", "split-not-in-consent"],
            Translation::Signal {
                threshold_missed,
                no_quorum,
            } => [
                match rule {
                    Rule::Threshold(_) => "signal-threshold",
                    Rule::Consent(_) => "signal-consent",
                },
                match threshold_missed {
                    ThresholdMissed::Abstain => "signal-missed-abstain",
                    ThresholdMissed::No => "signal-missed-no",
                },
                match no_quorum {
                    QuorumMissed::NotCast => "signal-quorum-not-cast",
                    QuorumMissed::Abstain => "signal-quorum-abstain",
                },
            ],
        };
        keys.map(|key| say!(self, key))
    }

    /// Explains a stage in which a house reviews a decision.
    pub fn refer(
        &self,
        Refer {
            house,
            mode,
            window,
            min_height_delta,
        }: &Refer,
    ) -> Vec<String> {
        let key = format!("refer-{}", mode.as_str());
        let mut lines = vec![say!(
            self,
            key,
            house = self.address(house),
            time = self.time(*window)
        )];
        lines.extend(
            (*min_height_delta > 0).then(|| say!(self, "refer-blocks", blocks = min_height_delta)),
        );
        lines
    }

    pub(super) fn houses(&self, procedures: &[Procedure], concerns_to_extend: u32) -> Vec<String> {
        let is_reviewed = procedures
            .iter()
            .flat_map(Procedure::refers)
            .any(|refer| refer.mode != ReviewMode::Escalate);
        let mut lines = self.messages_if([
            ("houses-guard", is_reviewed),
            ("houses-only-stop", is_reviewed),
        ]);
        lines.extend(
            (concerns_to_extend > 1)
                .then(|| say!(self, "houses-concerns", count = concerns_to_extend)),
        );
        lines
    }

    pub(super) fn trust(&self, accounts: &[String], code: &[HexBinary]) -> Vec<String> {
        let named = |key: &str, all: Vec<String>| {
            (!all.is_empty()).then(|| say!(self, key, all = self.list(all)))
        };
        let accounts = named(
            "trust-accounts",
            accounts
                .iter()
                .map(|account| self.foreign(account))
                .collect(),
        );
        let is_proxy = |checksum: &&HexBinary| {
            let names = self.names.as_ref();
            names.is_some_and(|names| names.is_proxy_code(checksum))
        };
        let (proxies, others): (Vec<_>, Vec<_>) = code.iter().partition(is_proxy);
        accounts
            .into_iter()
            .chain((!proxies.is_empty()).then(|| say!(self, "trust-proxy")))
            .chain(named(
                "trust-code",
                others.into_iter().map(HexBinary::to_hex).collect(),
            ))
            .collect()
    }

    pub(super) fn admission(
        &self,
        Admission {
            documents,
            max_lead_time,
            note,
        }: &Admission,
    ) -> Vec<String> {
        let adopted = |RequiredDocument { kind, sha256 }: &_| {
            say!(
                self,
                "admission-document",
                kind = self.document(kind),
                hash = sha256.to_hex()
            )
        };
        let mut lines: Vec<String> = documents.iter().map(adopted).collect();
        lines.extend(
            max_lead_time.map(|lead| say!(self, "admission-lead-time", time = self.time(lead))),
        );
        lines.extend((!note.is_empty()).then(|| format!("| {}", self.aside(note))));
        lines.push(say!(self, "admission-decides-nothing"));
        lines
    }

    pub(super) fn ending(&self, sunset: Option<u64>, heir: Option<&str>) -> Vec<String> {
        let key = if sunset.is_some() {
            "ending-heir-at-sunset"
        } else {
            "ending-heir"
        };
        let sunset = sunset.map(|at| say!(self, "ending-sunset", at = self.full_moment(at)));
        sunset
            .into_iter()
            .chain(heir.map(|heir| {
                if is_nobody(heir) {
                    say!(self, "ending-no-heir")
                } else {
                    say!(self, key, heir = self.address(heir))
                }
            }))
            .collect()
    }
}
