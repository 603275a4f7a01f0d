//! Builds a charter from a preset and the options that adjust it.

use clap::{Args, ValueEnum};
use cosmwasm_std::Coin;
use folkmoot_api::books;
use folkmoot_api::charter::{Basis, CharterSpec, Delegating, Procedure, Round, Stage};
use folkmoot_api::msg::SeatSpec;
use folkmoot_api::wallet::Holder;
use folkmoot_presets::{Adjustment, BUDGET, House, Preset, Setting, decide_by, round};
use folkmoot_rules::{Base, QuorumMissed, Ratio, Rule, Seconds, ThresholdMissed, Translation};

use crate::{CliError, display, parse};

/// The preset that is used without `--preset`.
const DEFAULT_PRESET: Preset = Preset::Plain(folkmoot_rules::Preset::Majority);
/// Replaces it in a joint group. Under a simple majority, one of two partners could pay itself while the other is silent.
const JOINT_PRESET: Preset = Preset::Plain(folkmoot_rules::Preset::EqualPartners);

/// How the group decides; rules in --file take the place of all of these.
#[derive(Args, Debug, Clone)]
#[command(next_help_heading = "Rules")]
pub struct PresetArgs {
    /// The ready-made rules to start from; see `folkmoot charter presets` [default: majority, or equal-partners if a group votes]
    #[arg(long, value_parser = parse::preset)]
    pub preset: Option<Preset>,
    /// The voting rule for matters that no other procedure covers, such as two-thirds, 60% or consensus
    #[arg(long, value_parser = parse::rule)]
    pub rule: Option<Rule>,
    /// The minimum turnout in all of the group's own votes, such as 60% or 3/5 [default: each rule's, usually 50%]
    #[arg(long, value_name = "SHARE", value_parser = parse::quorum)]
    pub quorum: Option<Ratio>,
    /// The voting period [default: the preset's, or as long as the member groups need]
    #[arg(long, value_name = "DURATION", value_parser = parse::period)]
    pub period: Option<Seconds>,
    /// Always wait for the end of the voting period, even if the result is already certain
    #[arg(long)]
    pub whole_period: bool,
    /// How long a passed proposal must wait before it can be executed
    #[arg(long, value_name = "DURATION", value_parser = parse::period)]
    pub delay: Option<Seconds>,
    /// Treat payments above this amount as budgets, which have their own voting rule
    #[arg(long, value_name = "AMOUNT")]
    pub budget_above: Option<String>,
    /// The voting rule for budgets [default: the preset's, or supermajority]
    #[arg(long, value_name = "RULE", value_parser = parse::rule)]
    pub budget_rule: Option<Rule>,
    /// The voting rule for this group's votes on joint decisions [default: the preset's]
    #[arg(long, value_name = "RULE", value_parser = parse::rule)]
    pub upstream_rule: Option<Rule>,
    /// The minimum turnout for this group's votes on joint decisions [default: the rule's, usually 50%]
    #[arg(long, value_name = "SHARE", value_parser = parse::quorum)]
    pub upstream_quorum: Option<Ratio>,
    /// The group's vote on a joint decision if Yes leads but misses the threshold: abstain or no [default: abstain]
    #[arg(
        long,
        value_name = "VOTE",
        value_enum,
        ignore_case = true,
        hide_possible_values = true,
        conflicts_with = "split"
    )]
    pub threshold_missed: Option<ThresholdMissedArg>,
    /// The group's vote on a joint decision if too few members take part: not-cast or abstain [default: not-cast]
    #[arg(
        long,
        value_name = "VOTE",
        value_enum,
        ignore_case = true,
        hide_possible_values = true,
        conflicts_with = "split"
    )]
    pub no_quorum: Option<NoQuorumArg>,
    /// The voting period for this group's votes on joint decisions [default: 3d, or as long as the member groups need]
    #[arg(long, value_name = "DURATION", value_parser = parse::period)]
    pub upstream_period: Option<Seconds>,
    /// The oversight group that reviews decisions, and its response time. Needs a preset with oversight, such as cell
    #[arg(long, value_name = "GROUP@DURATION", value_parser = parse::house)]
    pub house: Option<House>,
    /// In a joint group, split this group's vote the way its members voted, instead of casting a single vote
    #[arg(long)]
    pub split: bool,
    /// The extra time allowed for asking member groups and submitting their votes
    #[arg(long, value_name = "DURATION", default_value = "4d", value_parser = parse::period)]
    pub relay_buffer: Seconds,
    /// How long a passed proposal can still be executed [default: 30d]
    #[arg(long, value_name = "DURATION", value_parser = parse::period)]
    pub execution_window: Option<Seconds>,
    /// How many votes each member has: equal, by-members or fixed [default: the preset's]
    #[arg(long, value_enum, ignore_case = true, hide_possible_values = true)]
    pub weighting: Option<WeightingArg>,
    /// Give each member as many votes as they pledged in this denomination to the latest funding cycle
    #[arg(long, value_name = "DENOM", conflicts_with = "weighting")]
    pub by_contribution: Option<String>,
    /// Where members can delegate their vote: nowhere, in-votes (not in consent rounds) or everywhere [default: the preset's]
    #[arg(long, value_enum, ignore_case = true, hide_possible_values = true)]
    pub delegation: Option<DelegationArg>,
    /// An account that a relayer operates for the group; may be repeated
    #[arg(long, value_name = "ADDRESS", value_parser = parse::address)]
    pub group_account: Vec<String>,
}

/// A group's vote on a joint decision if Yes leads but misses the threshold.
#[derive(ValueEnum, Debug, Clone, Copy)]
pub enum ThresholdMissedArg {
    Abstain,
    No,
}

/// A group's vote on a joint decision if too few members take part.
#[derive(ValueEnum, Debug, Clone, Copy)]
pub enum NoQuorumArg {
    #[value(alias = "not_cast")]
    NotCast,
    Abstain,
}

/// Where a member can delegate their vote.
#[derive(ValueEnum, Debug, Clone, Copy)]
pub enum DelegationArg {
    /// Delegation is off.
    Nowhere,
    /// In votes, but not in consent rounds.
    InVotes,
    /// In votes and consent rounds.
    Everywhere,
}

/// How many votes a member has.
#[derive(ValueEnum, Debug, Clone, Copy)]
pub enum WeightingArg {
    /// One vote each.
    Equal,
    /// A member group has one vote for each of its core members.
    ByMembers,
    /// A number set for each member.
    Fixed,
}

impl PresetArgs {
    /// Returns `--preset`, or else the default for a group of people.
    pub fn preset(&self) -> Preset {
        self.preset.unwrap_or(DEFAULT_PRESET)
    }

    /// Builds the charter for a group with these seats. Default periods allow for the member groups' lead times and the
    /// relay buffer. Explicit periods are left for the contract to validate.
    pub fn charter(&self, seats: &[SeatSpec]) -> Result<CharterSpec, CliError> {
        let budget_above = self.budget_above.as_deref().map(parse::coins).transpose()?;
        self.charter_with_budget(seats, budget_above.unwrap_or_default())
    }

    /// Like [`Self::charter`], for a group whose `--budget-above` is in the currency of its books.
    pub(super) fn charter_with_books(
        &self,
        seats: &[SeatSpec],
        currency: &str,
    ) -> Result<CharterSpec, CliError> {
        let read = |text: &str| {
            let amount = display::locale().parse_coin(text, &books::denom(currency));
            amount.map_err(|fault| CliError::refused(format!("--budget-above {text:?}: {fault}")))
        };
        let budget_above = self.budget_above.as_deref().map(read).transpose()?;
        self.charter_with_budget(seats, budget_above.into_iter().collect::<Vec<_>>())
    }

    fn charter_with_budget(
        &self,
        seats: &[SeatSpec],
        budget_above: Vec<Coin>,
    ) -> Result<CharterSpec, CliError> {
        let leads = seats.iter().filter_map(|seat| match seat.holder {
            Holder::Group { lead_time, .. } => Some(lead_time),
            _ => None,
        });
        let setting = Setting {
            max_lead_time: leads.max(),
            relay_buffer: self.relay_buffer,
            budget_above,
            house: self.house.clone(),
        };
        let is_partner = |seat: &SeatSpec| {
            seat.standing.is_core() && !matches!(seat.holder, Holder::Keys { .. })
        };
        let preset = match self.preset {
            None if seats.iter().any(is_partner) => JOINT_PRESET,
            _ => self.preset(),
        };
        let mut charter = preset.charter(&setting);
        if self.house.is_some() && !charter.procedures.iter().any(is_reviewed) {
            return Err(CliError::refused(format!(
                "preset {preset} has no oversight stage: add the stages to its JSON, or start from `--preset cell`"
            )));
        }
        self.set_budget(preset, &setting, &mut charter)?;
        self.set_rounds(&mut charter);
        if let Some(weigh) = self.weighting {
            charter.weighting.basis = weigh.basis();
        }
        if let Some(denom) = &self.by_contribution {
            charter.weighting.basis = Basis::ByContribution;
            charter.contribution_denom = Some(denom.clone());
        }
        self.set_translation(&mut charter.upstream.translation);
        if let Some(window) = self.execution_window {
            charter.execution_window = window;
        }
        if let Some(delegate) = self.delegation {
            charter.delegation = delegate.delegating();
        }
        charter.group_accounts.extend(self.group_account.clone());
        Ok(charter)
    }

    /// Applies the budget options. A preset's own budget procedure is kept. If it has none, one is added with
    /// `--budget-rule`, which defaults to a supermajority for plain presets only.
    fn set_budget(
        &self,
        preset: Preset,
        setting: &Setting,
        charter: &mut CharterSpec,
    ) -> Result<(), CliError> {
        let mut procedures = charter.procedures.iter_mut();
        if let Some(budget) = procedures.find(|procedure| procedure.name == BUDGET) {
            if let Some(rule) = self.budget_rule {
                decide_by(budget, rule);
            }
            return Ok(());
        }
        let rule = match (self.budget_rule, preset) {
            (None, _) if setting.budget_above.is_empty() => return Ok(()),
            (Some(_), _) if setting.budget_above.is_empty() => {
                return Err(CliError::refused(
                    "set the amount above which a payment is a budget with --budget-above",
                ));
            }
            (Some(rule), _) => rule,
            (None, Preset::Plain(folkmoot_rules::Preset::EqualPartners)) => supermajority_of_all(),
            (None, Preset::Plain(_)) => Rule::supermajority(),
            (None, Preset::Made(_)) => {
                return Err(CliError::refused(format!(
                    "preset {preset} has no separate rule for budgets: choose one with --budget-rule"
                )));
            }
        };
        let budget = setting.budget(round(rule, setting.week()));
        charter.procedures.insert(0, budget);
        Ok(())
    }

    fn set_rounds(&self, charter: &mut CharterSpec) {
        if let (Some(rule), Some(last)) = (self.rule, charter.procedures.last_mut()) {
            decide_by(last, rule);
        }
        for procedure in &mut charter.procedures {
            for decide in procedure.stages.iter_mut().filter_map(round_of) {
                adjust(decide, self.quorum, self.period);
                decide.early_finish &= !self.whole_period;
            }
            if let Some(duration) = self.delay {
                procedure
                    .stages
                    .retain(|stage| !matches!(stage, Stage::Delay { .. }));
                procedure.stages.push(Stage::Delay { duration });
            }
        }
        let upstream = &mut charter.upstream.round;
        if let Some(rule) = self.upstream_rule {
            *upstream = round(rule, upstream.period);
        }
        adjust(upstream, self.upstream_quorum, self.upstream_period);
        upstream.early_finish &= !self.whole_period;
    }

    fn set_translation(&self, translation: &mut Translation) {
        if self.split {
            *translation = Translation::Split {};
        } else if self.threshold_missed.is_some() || self.no_quorum.is_some() {
            *translation = self.signal(*translation);
        }
    }

    /// Keeps what the preset says about a case that no option names.
    fn signal(&self, preset: Translation) -> Translation {
        let (threshold_missed, no_quorum) = match preset {
            Translation::Signal {
                threshold_missed,
                no_quorum,
            } => (threshold_missed, no_quorum),
            Translation::Split {} => Default::default(),
        };
        Translation::Signal {
            threshold_missed: match self.threshold_missed {
                Some(ThresholdMissedArg::Abstain) => ThresholdMissed::Abstain,
                Some(ThresholdMissedArg::No) => ThresholdMissed::No,
                None => threshold_missed,
            },
            no_quorum: match self.no_quorum {
                Some(NoQuorumArg::NotCast) => QuorumMissed::NotCast,
                Some(NoQuorumArg::Abstain) => QuorumMissed::Abstain,
                None => no_quorum,
            },
        }
    }
}

/// Counts silent partners too, so that a budget never passes more easily than a small payment.
fn supermajority_of_all() -> Rule {
    let mut rule = Rule::supermajority();
    if let Rule::Threshold(threshold) = &mut rule {
        threshold.base = Base::Eligible;
    }
    rule
}

fn adjust(round: &mut Round, quorum: Option<Ratio>, period: Option<Seconds>) {
    let adjustment = Adjustment {
        rule: None,
        quorum,
        period,
    };
    adjustment.apply(round);
}

fn is_reviewed(procedure: &Procedure) -> bool {
    procedure.refers().next().is_some()
}

fn round_of(stage: &mut Stage) -> Option<&mut Round> {
    match stage {
        Stage::Decide(round) => Some(round),
        Stage::Delay { .. } | Stage::Refer(_) => None,
    }
}

impl DelegationArg {
    const fn delegating(self) -> Delegating {
        match self {
            Self::Nowhere => Delegating::Nowhere,
            Self::InVotes => Delegating::InVotes,
            Self::Everywhere => Delegating::Everywhere,
        }
    }
}

impl WeightingArg {
    const fn basis(self) -> Basis {
        match self {
            Self::Equal => Basis::Equal,
            Self::ByMembers => Basis::ByMembers,
            Self::Fixed => Basis::Fixed,
        }
    }
}
