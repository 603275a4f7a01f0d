//! Explains a procedure: what it decides, who votes, under which rule, and how long it takes.

use folkmoot_api::action::ActionKind;
use folkmoot_api::charter::{Covers, ElectorateKind, Procedure, Proposers, Round, Stage};
use folkmoot_api::limits::MAX_VERSIONS;
use folkmoot_rules::{
    BallotOptions, Consent, Electorate, Fallback, Outcome, Resolving, Rule, Silence, Tally,
    UNITS_PER_WEIGHT, outcome,
};

use super::{Seated, Section};
use crate::requirements::least;
use crate::say;
use crate::words::Words;

impl Words {
    /// Explains one procedure of a charter. `number` is its position, starting at 1.
    pub fn procedure(
        &self,
        number: usize,
        procedure: &Procedure,
        seated: Option<Seated>,
    ) -> Section {
        let Procedure {
            name,
            covers,
            electorate,
            stages,
            proposers,
        } = procedure;
        let mut lines =
            self.messages_if([("covers-together", matches!(covers, Covers::SpendsAbove(_)))]);
        lines.push(self.proposers(proposers, covers));
        let seats = match electorate {
            ElectorateKind::CoreSeats => seated.map(|seated| seated.all),
            ElectorateKind::GroupSeats => seated.map(|seated| seated.groups),
            ElectorateKind::Representatives | ElectorateKind::Role(_) => None,
        };
        lines.push(self.voters(electorate));
        lines.extend(self.stages(stages, seats));
        let covered = self.coverage(number, covers, Self::rule_amount);
        Section {
            title: format!(
                "{number}. {}: {covered}",
                self.foreign(&self.preset_text(name))
            ),
            lines,
        }
    }

    pub(super) fn voters(&self, electorate: &ElectorateKind) -> String {
        let who = match electorate {
            ElectorateKind::CoreSeats => say!(self, "electorate-core"),
            ElectorateKind::GroupSeats => say!(self, "electorate-groups"),
            ElectorateKind::Representatives => say!(self, "electorate-representatives"),
            ElectorateKind::Role(role) => {
                say!(self, "electorate-role", role = self.quoted_name(role))
            }
        };
        say!(self, "electorate", who = who)
    }

    pub(super) fn stages(&self, stages: &[Stage], seats: Option<Electorate>) -> Vec<String> {
        let lines = stages.iter().flat_map(|stage| match stage {
            Stage::Decide(round) => self.round(round, seats),
            Stage::Delay { duration } => {
                vec![say!(self, "stage-delay", time = self.time(*duration))]
            }
            Stage::Refer(refer) => self.refer(refer),
        });
        lines.collect()
    }

    /// Explains a vote in which any two holders of an office approve. The contract stores that number as a share.
    pub fn any_two_procedure(&self, procedure: &Procedure) -> Vec<String> {
        let mut lines = vec![self.voters(&procedure.electorate)];
        for stage in &procedure.stages {
            match stage {
                Stage::Decide(round) => {
                    lines.push(say!(self, "rule-any-two"));
                    lines.push(self.round_period(round));
                }
                other => lines.extend(self.stages(std::slice::from_ref(other), None)),
            }
        }
        lines
    }

    /// Completes `left`, a clause about remaining objections, with what happens then.
    pub(super) fn fallback(&self, fallback: &Fallback, left: String) -> String {
        match fallback {
            Fallback::Drop => say!(self, "fallback-drop", left = left),
            Fallback::Escalate => say!(self, "fallback-escalate", left = left),
            Fallback::Rule { rule, period } => say!(
                self,
                "fallback-rule",
                left = left,
                time = self.time(*period),
                rule = self.rule(rule)
            ),
        }
    }

    /// Names a procedure by what it decides, for a heading: "Payments above €1,000". `number` counts from 1.
    pub fn procedure_heading(&self, number: usize, procedure: &Procedure) -> String {
        self.capitalised(&self.coverage(number, &procedure.covers, Self::money))
    }

    pub(super) fn coverage(
        &self,
        number: usize,
        covers: &Covers,
        amount: fn(&Self, &cosmwasm_std::Coin) -> String,
    ) -> String {
        match covers {
            Covers::Everything {} => say!(
                self,
                if number == 1 {
                    "covers-everything"
                } else {
                    "covers-the-rest"
                }
            ),
            Covers::Kinds(kinds) => {
                self.list(kinds.iter().map(|kind| self.term("kind", kind.as_str())))
            }
            Covers::SpendsAbove(bar) => say!(
                self,
                "covers-above",
                coins = self.either(bar.iter().map(|coin| amount(self, coin)))
            ),
        }
    }

    pub(super) fn proposers(&self, proposers: &Proposers, covers: &Covers) -> String {
        let who = match proposers {
            Proposers::CoreSeats => return say!(self, "proposers-core"),
            Proposers::Standing(standing) => say!(
                self,
                "proposers-standing",
                standing = self.term("standing", standing.as_str())
            ),
            Proposers::Representatives => say!(self, "proposers-representatives"),
            Proposers::Role(role) => say!(self, "proposers-role", role = self.quoted_name(role)),
            Proposers::Anybody { deposit } => {
                say!(self, "proposers-anybody", coins = self.rule_amount(deposit))
            }
        };
        if may_cover(covers, ActionKind::AmendCharter) || may_cover(covers, ActionKind::Seats) {
            say!(self, "proposers-but-core", who = who)
        } else {
            format!("{who}.")
        }
    }

    /// Explains a voting round: its rule, its period, and what happens after an objection.
    pub(super) fn round(&self, round: &Round, seats: Option<Electorate>) -> Vec<String> {
        let rule = &round.rule;
        let options = rule.ballot_options();
        let mut lines = vec![self.rule(rule)];
        lines.extend(self.messages_if([
            ("round-consensus", options == BallotOptions::Consensus),
            ("round-circle", options == BallotOptions::Circle),
        ]));
        lines.push(self.round_period(round));
        if let Rule::Consent(consent) = rule {
            lines.extend(self.resolving(round, consent));
        }
        lines.extend(seats.and_then(|seats| self.figures(rule, &seats)));
        lines
    }

    fn round_period(&self, round: &Round) -> String {
        let end = match (round.early_finish, round.revoting, &round.rule) {
            (true, _, Rule::Threshold(_)) => "round-ends-decided",
            (true, _, Rule::Consent(_)) => "round-ends-answered",
            (false, true, _) => "round-revoting",
            (false, false, _) => "round-whole",
        };
        let time = self.time(round.period);
        say!(self, "round-period", time = time, end = say!(self, end))
    }

    fn resolving(&self, round: &Round, consent: &Consent) -> Vec<String> {
        let kind = if consent.abstain {
            "block"
        } else {
            "objection"
        };
        let [stopped, stopper, one] =
            ["stopped", "stopper", "one"].map(|word| self.term(word, kind));
        let Some(Resolving { period, fallback }) = &round.resolving else {
            return vec![say!(self, "resolving-none", stopped = stopped)];
        };
        let left = match consent.max_objections {
            0 => say!(self, "resolving-one-left", one = one),
            most => say!(
                self,
                "resolving-more-left",
                most = say!(self, format!("count-{kind}"), count = most)
            ),
        };
        let mut lines = vec![say!(
            self,
            "resolving",
            stopped = stopped,
            stopper = stopper,
            time = self.time(*period),
            versions = MAX_VERSIONS
        )];
        lines.extend(
            (consent.silence == Silence::Lazy).then(|| say!(self, "resolving-lazy", one = one)),
        );
        lines.push(self.fallback(fallback, left));
        let latest = if *fallback == Fallback::Escalate {
            "latest-escalated"
        } else {
            "latest-decided"
        };
        lines.push(say!(
            self,
            latest,
            time = self.time(round.longest(MAX_VERSIONS))
        ));
        lines
    }

    /// Says how many seats must vote yes. Returns `None` if the weights differ or the electorate is empty.
    pub(super) fn figures(&self, rule: &Rule, seats: &Electorate) -> Option<String> {
        if u64::from(seats.seats) != seats.weight || seats.seats == 0 {
            return None;
        }
        let needed = match (rule, fewest(rule, seats, true), fewest(rule, seats, false)) {
            (Rule::Consent(_), _, Some(yes)) => say!(self, "figures-consent", yes = yes),
            (Rule::Consent(_), ..) | (_, None, _) => say!(self, "figures-never"),
            (_, Some(yes), Some(alone)) if yes != alone => {
                say!(self, "figures-between", yes = yes, alone = alone)
            }
            (_, Some(yes), _) => say!(self, "figures-yes", yes = yes),
        };
        Some(say!(self, "figures", seats = seats.seats, needed = needed))
    }
}

/// Whether a procedure with this scope may decide an action of this kind.
pub(super) fn may_cover(covers: &Covers, kind: ActionKind) -> bool {
    match covers {
        Covers::Everything {} => true,
        Covers::Kinds(kinds) => kinds.contains(&kind),
        Covers::SpendsAbove(_) => kind == ActionKind::Spend,
    }
}

/// Finds the fewest yes votes that pass, by running the rule itself. The other seats either vote no or don't vote.
fn fewest(rule: &Rule, seats: &Electorate, others_say_no: bool) -> Option<u32> {
    let all = u128::from(seats.seats);
    let passes = |yes: u128| {
        let no = if others_say_no { all - yes } else { 0 };
        // The proposer votes yes first.
        let mut tally = Tally {
            proposer_yes: true,
            ..Tally::default()
        };
        tally.seats.yes = yes;
        tally.seats.no = no;
        tally.weight.yes = yes * UNITS_PER_WEIGHT;
        tally.weight.no = no * UNITS_PER_WEIGHT;
        yes > 0 && outcome(rule, seats, &tally) == Outcome::Passed
    };
    passes(all).then(|| least(all, passes))?.try_into().ok()
}
