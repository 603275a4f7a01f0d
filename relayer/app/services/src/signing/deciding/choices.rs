//! Finds who can decide a new proposal. Every form and REST route that makes a proposal comes here.

use folkmoot_api::action::Action;
use folkmoot_api::msg::{ExecuteMsg, ProposalSpec, ProposeUnder, Text};
use folkmoot_api::special_rules::{SpecialRule, can_choose_rule};
use folkmoot_api::wallet::Wallet;
use folkmoot_journal::Group;
use folkmoot_protocol::intake::Problem;
use folkmoot_rules::Rule;
use folkmoot_words::Language;
use folkmoot_words::say;
use serde::{Deserialize, Serialize};

use super::{offices, payees, prediction};
use crate::base::context::Context;
use crate::signing::preflight::routes::{Decider, PreparedAct};
use crate::signing::preflight::{self, Mode, Relayer, WOULD_BE_REFUSED};

/// The rules that a proposer can name. The members can always decide under their usual rule too.
#[derive(Debug, Clone, Default, Serialize, Deserialize)]
pub struct Choices {
    /// The offices' rules that allow the proposal today. The smallest office comes first.
    offices: Vec<String>,
    /// Only the proposer knows whether a general decision falls under a stricter rule, so no office gets it by default.
    #[serde(default)]
    members_first: bool,
    stricter: Vec<String>,
    /// Why no office can decide, although the matter is an office's. It is in the proposer's language.
    pub obstacle: Option<String>,
}

impl Choices {
    /// Returns no choices unless `act` opens a proposal and names no rule yet. The member signs it in `group`.
    pub async fn find(
        cx: Context<'_>,
        relayer: &Relayer<'_>,
        group: &Group,
        wallet: &Wallet,
        act: &ExecuteMsg,
    ) -> Result<Self, Problem> {
        let mut choices = Self::default();
        let Some((deciding, spec)) =
            new_proposal(cx, group, act).filter(|_| rule_of(act).is_none())
        else {
            return Ok(choices);
        };
        if !can_choose_rule(&spec.actions) || !spec.parties.is_empty() {
            return Ok(choices);
        }
        let is_upstream = act.upstream_proposal().is_some();
        for rule in stricter_rules(cx, deciding, &spec.actions) {
            // Consent can't replace a vote that may be secret, and a member group's contract may be too old to name a rule.
            if is_upstream || matches!(rule.round.rule, Rule::Consent(_)) {
                let attempt = under(act.clone(), Some(&rule.name));
                let check = preflight::check(cx, relayer, group, wallet, attempt, Mode::DryRun);
                match check.await {
                    Ok(_) => {}
                    Err(outage) if outage.status >= 500 => return Err(outage),
                    Err(_) => continue,
                }
            }
            choices.stricter.push(rule.name.clone());
        }
        choices.members_first = spec.actions.is_empty() && !choices.stricter.is_empty();
        if is_upstream {
            return Ok(choices);
        }
        // An agreement on shared resources has only a link, so an office's limits couldn't apply to its costs.
        let has_outside_terms = spec.actions.is_empty() && matches!(spec.text, Text::Linked { .. });
        if act.meeting().is_some() || has_outside_terms || is_vote_on_account(spec) {
            return Ok(choices);
        }
        for (rule, office) in offices::for_actions(group, &spec.actions) {
            let mut obstacle = offices::obstacle(cx, group, rule, office, &spec.actions);
            if obstacle.is_none() {
                obstacle = payees::obstacle(cx, group, rule, office, &spec.actions).await?;
            }
            if obstacle.is_none() {
                let attempt = under(act.clone(), Some(&rule.name));
                obstacle = refusal(cx, relayer, group, wallet, attempt).await?;
            }
            match obstacle {
                Some(reason) => choices.obstacle = Some(reason),
                None => choices.offices.push(rule.name.clone()),
            }
        }
        if !choices.offices.is_empty() {
            choices.obstacle = None;
        }
        Ok(choices)
    }

    /// Removes the offices from the choices.
    pub fn leave_to_members(&mut self) {
        self.offices.clear();
        self.obstacle = None;
    }

    pub fn default_rule(&self) -> Option<&str> {
        self.all().into_iter().next().flatten()
    }

    /// Lists every choice, starting with the default. `None` is the members' usual rule.
    pub fn all(&self) -> Vec<Option<&str>> {
        let offices = self.offices.iter().map(|name| Some(name.as_str()));
        let stricter = self.stricter.iter().map(|name| Some(name.as_str()));
        let members = [None].into_iter().chain(stricter);
        if self.members_first {
            members.chain(offices).collect()
        } else {
            offices.chain(members).collect()
        }
    }
}

/// Lists the rules among which the proposer of a general decision must choose, starting with the offices'. `None` is the
/// members' usual rule. The list is empty unless the group has a stricter rule.
pub fn for_statement<'g>(cx: Context<'_>, group: &'g Group) -> Vec<Option<&'g SpecialRule>> {
    let stricter = stricter_rules(cx, group, &[]);
    if stricter.is_empty() {
        return Vec::new();
    }
    let offices = offices::for_actions(group, &[]).into_iter();
    let able = offices.filter(|(_, office)| office.can_act);
    let mut rules: Vec<_> = able.map(|(rule, _)| Some(rule)).collect();
    rules.push(None);
    rules.extend(stricter.into_iter().map(Some));
    rules
}

/// Returns the proposal that a message to `home` opens, with the group that decides on it.
fn new_proposal<'a>(
    cx: Context<'a>,
    home: &'a Group,
    act: &'a ExecuteMsg,
) -> Option<(&'a Group, &'a ProposalSpec)> {
    match act.upstream_proposal() {
        Some((joint, spec)) => Some((cx.model.group(joint)?, spec)),
        None => Some((home, act.proposal()?)),
    }
}

/// Returns the members' rules that have no topic of their own, and would change this vote.
fn stricter_rules<'g>(
    cx: Context<'_>,
    group: &'g Group,
    actions: &[Action],
) -> Vec<&'g SpecialRule> {
    let round = |rule: Option<&str>| {
        prediction::predict(group, actions, rule, cx.now()).map(|vote| vote.applied.round)
    };
    let is_stricter = |rule: &&SpecialRule| {
        rule.office.is_none() && rule.topics.is_empty() && round(Some(&rule.name)) != round(None)
    };
    let rules = group.special_rules().rules.iter().filter(is_stricter);
    rules.collect()
}

/// Asks the contract, which also knows whom an office may not appoint or remove.
async fn refusal(
    cx: Context<'_>,
    relayer: &Relayer<'_>,
    group: &Group,
    wallet: &Wallet,
    act: ExecuteMsg,
) -> Result<Option<String>, Problem> {
    match preflight::check(cx, relayer, group, wallet, act, Mode::DryRun).await {
        Ok(_) => Ok(None),
        Err(problem) if problem.code.as_str().ends_with(WOULD_BE_REFUSED) => {
            let (reason, _) = cx.words.reason_for_members(problem.reason());
            let reason = cx.words.foreign(&reason);
            Ok(Some(say!(cx.words, "board-refused", reason = reason)))
        }
        Err(problem) => Err(problem),
    }
}

/// Returns the special rule that a message names.
pub fn rule_of(act: &ExecuteMsg) -> Option<&str> {
    match act {
        ExecuteMsg::ProposeUnder(under) if under.vote && under.rule.is_empty() => None,
        ExecuteMsg::ProposeUnder(under) => Some(&under.rule),
        _ => None,
    }
}

/// Puts a new proposal under a special rule, or under none, and keeps the proposer's vote. Any other message is returned
/// as it is.
pub fn under(act: ExecuteMsg, rule: Option<&str>) -> ExecuteMsg {
    let (proposal, meeting, joint) = match act {
        ExecuteMsg::Propose { proposal } => (proposal, None, None),
        ExecuteMsg::ProposeUpstream { group, proposal } => (proposal, None, Some(group)),
        ExecuteMsg::ProposeMotion { proposal, meeting } => (proposal, Some(meeting), None),
        ExecuteMsg::ProposeUnder(mut under) if under.vote => {
            rule.unwrap_or_default().clone_into(&mut under.rule);
            return under.into();
        }
        ExecuteMsg::ProposeUnder(under) => (under.proposal, under.meeting, under.group),
        other => return other,
    };
    match (rule, meeting, joint) {
        (Some(rule), meeting, joint) => {
            let mut message = ProposeUnder::new(proposal, rule);
            message.meeting = meeting;
            message.group = joint;
            message.into()
        }
        (None, _, Some(group)) => ExecuteMsg::ProposeUpstream { group, proposal },
        (None, Some(meeting), None) => ExecuteMsg::ProposeMotion { proposal, meeting },
        (None, None, None) => ExecuteMsg::Propose { proposal },
    }
}

/// Like [`preflight::prepare`], and lists who can decide. Programs compare `act` with their request, so it names no
/// rule unless the request did.
pub async fn prepare(
    cx: Context<'_>,
    relayer: &Relayer<'_>,
    group: &Group,
    wallet: &Wallet,
    act: ExecuteMsg,
    mode: Mode,
) -> Result<PreparedAct, Problem> {
    let mut prepared = preflight::prepare(cx, relayer, group, wallet, act.clone(), mode).await?;
    let (home, act) = match prepared.act.upstream_proposal() {
        Some(_) => (cx.group(&prepared.group)?, &prepared.act),
        None if prepared.group == group.address() => (group, &act),
        None => return Ok(prepared),
    };
    let deciding = new_proposal(cx, home, act).map_or(home, |(deciding, _)| deciding);
    let choices = Choices::find(cx, relayer, home, wallet, act).await?;
    let rules = choices.all();
    if rules.len() > 1 {
        let decider = |rule: Option<&str>| Decider {
            rule: rule.map(str::to_owned),
            office: rule.and_then(|name| deciding.special_rules().rule(name)?.office.clone()),
            act: under(prepared.act.clone(), rule),
        };
        prepared.deciders = rules.into_iter().map(decider).collect();
    }
    prepared.why_members_decide = choices.obstacle;
    Ok(prepared)
}

/// Whether a new proposal is the vote on a disputed bank account. No board decides it, because it overrules a
/// member's objection.
pub(crate) fn is_vote_on_account(spec: &ProposalSpec) -> bool {
    let wordings = Language::ALL.map(super::account_vote::wording);
    wordings
        .iter()
        .any(|(_, text)| matches!(&spec.text, Text::Stored(stored) if stored == text))
}
