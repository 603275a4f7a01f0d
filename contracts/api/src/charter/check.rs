//! Checks that a charter can't lock the group, let a proposal run forever, or break an agreement with a linked group.

use cosmwasm_std::{Api, Coin, Uint128};
use folkmoot_rules::{Fallback, ReviewMode, Rule, Seconds, check_line, check_lines};

use super::{
    Admission, AgreedFigures, Basis, CharterError, CharterSpec, Covers, Procedure, Round, Stage,
    UPSTREAM,
};
use crate::document::check_hash;
use crate::limits::{
    MAX_COINS, MAX_CONCERNS, MAX_CONDITIONS, MAX_DENOM, MAX_GROUP_ACCOUNTS, MAX_HEIGHT_DELTA,
    MAX_KINDS, MAX_NAME, MAX_NOTE, MAX_PERIOD_SECONDS, MAX_PROCEDURES, MAX_STAGES,
    MAX_TRUSTED_CODE, MAX_VERSIONS, MAX_WEIGHT,
};

impl CharterSpec {
    /// Validates the charter, both on its own and against the times agreed with linked groups. `heir` is the default
    /// heir, used if the charter names none.
    ///
    /// # Errors
    /// The charter could lock the group, let a proposal run forever, or break an agreed time.
    pub fn check(
        &self,
        api: &dyn Api,
        agreed: &AgreedFigures,
        heir: Option<&str>,
    ) -> Result<(), CharterError> {
        self.check_consistency()?;
        for account in &self.group_accounts {
            api.addr_validate(account)
                .map_err(|error| CharterError::GroupAccount {
                    account: account.clone(),
                    reason: error.to_string(),
                })?;
        }
        self.check_end(api, heir)?;
        if let Some(admission) = &self.admission {
            admission.check()?;
        }
        self.check_houses(agreed)?;
        self.fits(agreed)
    }

    /// Internal: runs the checks that need neither a chain nor other groups.
    ///
    /// # Errors
    /// A rule is invalid, or contradicts another.
    #[doc(hidden)]
    pub fn check_consistency(&self) -> Result<(), CharterError> {
        self.check_procedures()?;
        check_round("upstream", &self.upstream.round)?;
        check_escalation("upstream", &self.upstream.round, &[])?;
        at_most_a_year("upstream", self.upstream.round.longest(1))?;
        self.check_periods()?;
        self.check_lists()?;
        self.check_roles()
    }

    /// Checks that the heir's address is valid, and that a charter with a sunset has an heir.
    fn check_end(&self, api: &dyn Api, otherwise: Option<&str>) -> Result<(), CharterError> {
        match self.heir.as_deref().or(otherwise) {
            None if self.sunset.is_some() => Err(CharterError::NoHeir),
            None => Ok(()),
            Some(heir) => match api.addr_validate(heir) {
                Ok(_) => Ok(()),
                Err(error) => Err(CharterError::Heir {
                    heir: heir.into(),
                    reason: error.to_string(),
                }),
            },
        }
    }

    fn check_procedures(&self) -> Result<(), CharterError> {
        let count = self.procedures.len();
        let Some(last) = self.procedures.last() else {
            return Err(CharterError::NoProcedure);
        };
        limit("procedures", MAX_PROCEDURES, count)?;
        if last.covers != (Covers::Everything {}) {
            return Err(CharterError::LastMustCoverEverything {
                name: last.name.clone(),
            });
        }
        for (index, procedure) in self.procedures.iter().enumerate() {
            let earlier = self.procedures.iter().take(index);
            // The name `upstream` is reserved, because delegations use it for votes on a parent group's proposals.
            let named = |other: &Procedure| other.name == procedure.name;
            if procedure.name == UPSTREAM || earlier.clone().any(named) {
                return Err(CharterError::DuplicateProcedure {
                    name: procedure.name.clone(),
                });
            }
            if earlier
                .clone()
                .any(|other| other.covers == (Covers::Everything {}))
            {
                return Err(CharterError::Unreachable {
                    name: procedure.name.clone(),
                });
            }
            procedure.check()?;
        }
        Ok(())
    }

    fn check_periods(&self) -> Result<(), CharterError> {
        period("relay buffer", self.relay_buffer)?;
        period("execution window", self.execution_window)?;
        if self.concerns_to_extend == 0 {
            return Err(CharterError::NoConcerns);
        }
        if self.concerns_to_extend > MAX_CONCERNS {
            return Err(CharterError::Concerns {
                limit: MAX_CONCERNS,
                found: self.concerns_to_extend,
            });
        }
        at_most_a_year("key notice", self.key_notice)?;
        at_most_a_year("weight notice", self.weight_notice)
    }

    fn check_lists(&self) -> Result<(), CharterError> {
        limit(
            "group accounts",
            MAX_GROUP_ACCOUNTS,
            self.group_accounts.len(),
        )?;
        limit("trusted code", MAX_TRUSTED_CODE, self.trusted_code.len())?;
        if let Some(checksum) = self.trusted_code.iter().find(|sum| sum.len() != 32) {
            return Err(CharterError::Checksum {
                checksum: checksum.to_hex(),
            });
        }
        if self.weighting.basis == Basis::ByContribution && self.contribution_denom.is_none() {
            return Err(CharterError::NoContributionDenom);
        }
        let denom = self.contribution_denom.as_deref().unwrap_or("none");
        if denom.is_empty() || denom.len() > MAX_DENOM {
            return Err(CharterError::ContributionDenom {
                limit: MAX_DENOM,
                bytes: denom.len(),
            });
        }
        check_line("denomination", denom)?;
        match self.weighting.cap {
            Some(cap) if cap == 0 || cap > MAX_WEIGHT => Err(CharterError::Cap {
                limit: MAX_WEIGHT,
                cap,
            }),
            _ => Ok(()),
        }
    }
}

impl Admission {
    fn check(&self) -> Result<(), CharterError> {
        limit(
            "documents of the admission",
            MAX_CONDITIONS,
            self.documents.len(),
        )?;
        for document in &self.documents {
            document.kind.check()?;
            check_hash(&document.sha256)?;
        }
        if let Some(longest) = self.max_lead_time {
            period("the longest lead time of the admission", longest)?;
        }
        match self.note.len() {
            bytes if bytes > MAX_NOTE => Err(CharterError::Note {
                limit: MAX_NOTE,
                bytes,
            }),
            _ => Ok(check_lines("admission's note", &self.note)?),
        }
    }
}

impl Procedure {
    pub(crate) fn check(&self) -> Result<(), CharterError> {
        let name = || self.name.clone();
        if self.name.is_empty() || self.name.len() > MAX_NAME {
            return Err(CharterError::ProcedureName {
                limit: MAX_NAME,
                bytes: self.name.len(),
            });
        }
        check_line("procedure's name", &self.name)?;
        limit("stages", MAX_STAGES, self.stages.len())?;
        let Some((Stage::Decide(round), later)) = self.stages.split_first() else {
            return Err(CharterError::FirstStage { name: name() });
        };
        check_round(&self.name, round)?;
        check_escalation(&self.name, round, later)?;
        let mut total = round.longest(MAX_VERSIONS);
        for stage in later {
            let length = match stage {
                Stage::Decide(_) => return Err(CharterError::FirstStage { name: name() }),
                Stage::Delay { duration } => *duration,
                Stage::Refer(refer) if refer.min_height_delta > MAX_HEIGHT_DELTA => {
                    return Err(CharterError::Blocks {
                        name: name(),
                        limit: MAX_HEIGHT_DELTA,
                        blocks: refer.min_height_delta,
                    });
                }
                Stage::Refer(refer) => refer.window,
            };
            period(&self.name, length)?;
            total = total.saturating_add(length);
        }
        let mut houses: Vec<&str> = self.refers().map(|refer| refer.house.as_str()).collect();
        houses.sort_unstable();
        if let Some([house, _]) = houses.array_windows().find(|[one, other]| one == other) {
            return Err(CharterError::HouseTwice {
                name: name(),
                house: (*house).into(),
            });
        }
        at_most_a_year(&self.name, total)?;
        self.check_proposers()?;
        match &self.covers {
            Covers::SpendsAbove(coins) => check_bar(&self.name, coins),
            Covers::Kinds(kinds) if kinds.is_empty() => {
                Err(CharterError::CoversNothing { name: name() })
            }
            Covers::Kinds(kinds) => limit("kinds of a procedure", MAX_KINDS, kinds.len()),
            Covers::Everything {} => Ok(()),
        }
    }
}

fn check_round(name: &str, round: &Round) -> Result<(), CharterError> {
    period(name, round.period)?;
    round.rule.check()?;
    if round.early_finish && round.revoting {
        return Err(CharterError::EarlyWithRevoting { name: name.into() });
    }
    match (&round.rule, &round.resolving) {
        (rule, Some(resolving)) => {
            resolving.check(rule)?;
            period(name, resolving.period)?;
            match resolving.fallback {
                Fallback::Rule {
                    period: ballots, ..
                } => period(name, ballots),
                Fallback::Drop | Fallback::Escalate => Ok(()),
            }
        }
        (Rule::Consent(rule), None) if rule.max_objections > 0 => {
            Err(folkmoot_rules::RuleError::NeedsResolving {
                blocks: rule.max_objections,
            }
            .into())
        }
        (_, None) => Ok(()),
    }
}

/// Checks that an `escalate` fallback has exactly one escalation stage, directly after the vote, and the reverse. A
/// mirror has no later stages, so it can't escalate.
fn check_escalation(name: &str, round: &Round, later: &[Stage]) -> Result<(), CharterError> {
    let decides =
        |stage: &Stage| matches!(stage, Stage::Refer(refer) if refer.mode == ReviewMode::Escalate);
    let escalates = round
        .resolving
        .is_some_and(|resolving| resolving.fallback == Fallback::Escalate);
    let fits = match later.split_first() {
        Some((first, rest)) => decides(first) == escalates && !rest.iter().any(decides),
        None => !escalates,
    };
    if !fits {
        return Err(CharterError::Escalation { name: name.into() });
    }
    Ok(())
}

fn check_bar(name: &str, coins: &[Coin]) -> Result<(), CharterError> {
    limit("denominations of a bar", MAX_COINS, coins.len())?;
    let doubled = coins.iter().enumerate().any(|(index, coin)| {
        coins
            .iter()
            .take(index)
            .any(|other| other.denom == coin.denom)
    });
    if coins.is_empty() || doubled {
        return Err(CharterError::Bar { name: name.into() });
    }
    coins.iter().try_for_each(|coin| check_coin(name, coin))
}

/// Checks that a coin has a valid denomination and an amount that fits in 128 bits.
pub(crate) fn check_coin(name: &str, coin: &Coin) -> Result<(), CharterError> {
    let bytes = coin.denom.len();
    if bytes == 0 || bytes > MAX_DENOM || Uint128::try_from(coin.amount).is_err() {
        return Err(CharterError::Coin {
            name: name.into(),
            limit: MAX_DENOM,
        });
    }
    Ok(check_line("denomination", &coin.denom)?)
}

pub(crate) fn period(name: &str, value: Seconds) -> Result<(), CharterError> {
    period_within(name, value, MAX_PERIOD_SECONDS)
}

pub(super) fn period_within(name: &str, value: Seconds, limit: u64) -> Result<(), CharterError> {
    if value.0 == 0 {
        return Err(CharterError::NoPeriod { name: name.into() });
    }
    at_most(name, value, limit)
}

fn at_most_a_year(name: &str, value: Seconds) -> Result<(), CharterError> {
    at_most(name, value, MAX_PERIOD_SECONDS)
}

fn at_most(name: &str, value: Seconds, limit: u64) -> Result<(), CharterError> {
    if value.0 > limit {
        return Err(CharterError::TooLong {
            name: name.into(),
            limit: Seconds(limit),
            value,
        });
    }
    Ok(())
}

pub(crate) fn limit(what: &'static str, limit: usize, found: usize) -> Result<(), CharterError> {
    if found > limit {
        return Err(CharterError::TooMany { what, limit, found });
    }
    Ok(())
}
