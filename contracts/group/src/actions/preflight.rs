//! Predicts whether a proposal can be executed. An action that could never succeed is rejected, and one that would fail
//! today opens with a warning. The same checks explain why an execution has failed.
//!
//! Actions are checked in order, each taking the earlier actions of the proposal into account.

mod funding;
mod joint_books;
mod links;
mod recovery;
mod seats;

use cosmwasm_std::{Coin, Deps, Env, Uint256};

use crate::action::{Action, ActionError};
use crate::charter::CharterSpec;
use crate::document::DocumentSpec;
use crate::documents::adopting::check_may_replace;
use crate::error::{
    Because, ContractError, FundName, LinkError, RoleError, SeatError, TreasuryError,
};
use crate::events::Event;
use crate::json::binary;
use crate::limits::MAX_CYCLE_SECONDS;
use crate::msg::{Height, Hindrance, ProposalId, SeatId, Warning};
use crate::proposals::action_checks::cycle_end_error;
use crate::seats::weights;
use crate::state::charter::Charter;
use crate::state::charter::charter_store::charter_in_force;
use crate::state::joint_books::payments;
use crate::state::links::trust::{check_trusted, forbidden_call_reason};
use crate::state::querier;
use crate::state::response::Response;
use crate::state::roles::appointments;
use crate::state::seats::registry;
use crate::state::seats::registry::find_seat;
use crate::state::treasury::cycle_time::cycle_time;
use crate::state::treasury::stakes;
use crate::treasury::funds::common_fund_balance;

/// A reason why an action would fail.
pub(crate) enum Obstacle {
    /// The action could never succeed.
    Permanent(ContractError),
    /// The action would fail today, but may succeed later.
    Temporary(Hindrance, ContractError),
}

pub(crate) type PreflightResult = Result<(), Obstacle>;

pub(crate) fn permanent_obstacle(error: impl Into<ContractError>) -> Obstacle {
    Obstacle::Permanent(error.into())
}

pub(crate) fn to_temporary_obstacle<E: Into<ContractError>>(
    what: Hindrance,
) -> impl Fn(E) -> Obstacle {
    move |error| Obstacle::Temporary(what, error.into())
}

/// A proposal's actions, with the state to check them against.
pub(crate) struct Preflight<'a> {
    pub(crate) deps: Deps<'a>,
    pub(crate) env: &'a Env,
    pub(crate) parties: &'a [SeatId],
    pub(crate) actions: &'a [Action],
}

/// Adds a new proposal's warnings to the response: one event each, and the whole list as response data.
pub(crate) fn add_warnings(
    response: Response,
    proposal: ProposalId,
    warnings: &[Warning],
) -> Response {
    if warnings.is_empty() {
        return response;
    }
    let events = warnings.iter().map(|warning| Event::OpeningWarned {
        proposal,
        action: warning.action,
        warning: warning.what,
        reason: &warning.reason,
    });
    response.add_events(events).set_data(binary(warnings))
}

impl Preflight<'_> {
    pub(crate) fn own_address(&self) -> &str {
        self.env.contract.address.as_str()
    }

    pub(crate) fn now(&self) -> u64 {
        self.env.block.time.seconds()
    }

    pub(crate) fn current_charter(&self) -> Charter {
        let (_, charter) = charter_in_force(self.deps.storage);
        charter
    }

    /// Returns the actions before the one at `index`.
    pub(crate) fn actions_before(&self, index: usize) -> impl Iterator<Item = &Action> {
        self.actions.iter().take(index)
    }

    /// Whether the proposal amends the charter.
    pub(crate) fn amends_charter(&self) -> bool {
        self.actions.iter().any(Action::changes_charter)
    }

    pub(crate) fn check_role_exists(&self, name: &str) -> PreflightResult {
        appointments::load_role(self.deps.storage, name)
            .map(drop)
            .map_err(permanent_obstacle)
    }

    /// A proposal that starts by changing the trusted code is checked only when it is executed.
    pub(crate) fn check_group_is_trusted(&self, group: &str) -> PreflightResult {
        if self.actions.first().is_some_and(Action::only_trusts_code) {
            return Ok(());
        }
        check_trusted(self.deps, self.env, group)
            .map_err(to_temporary_obstacle(Hindrance::Contract))
    }

    /// Checks that a cycle's pool covers this payment and the earlier ones.
    pub(crate) fn check_cycle_pool_covers(
        &self,
        index: usize,
        amount: &[Coin],
        cycle: Option<u32>,
    ) -> PreflightResult {
        let Some(number) = cycle else {
            return Ok(());
        };
        let now = cycle_time(self.deps.storage, self.env);
        for coin in amount {
            let cycle = stakes::load_cycle(self.deps.storage, &coin.denom, number)
                .map_err(to_temporary_obstacle(Hindrance::Cycle))?;
            if now.at >= cycle.ends_at {
                return Err(permanent_obstacle(TreasuryError::CycleEnded {
                    cycle: number,
                    denom: coin.denom.clone(),
                    ends_at: cycle.ends_at,
                }));
            }
            let mut all = coin.clone();
            let earlier = self.actions_before(index);
            for other in earlier.filter(|action| action.cycle() == Some(number)) {
                for drawn in other
                    .coins()
                    .iter()
                    .filter(|other_coin| other_coin.denom == coin.denom)
                {
                    all.amount = all.amount.saturating_add(drawn.amount);
                }
            }
            check_enough(FundName::Pool { cycle: number }, cycle.pool.into(), &all)?;
        }
        Ok(())
    }

    /// Checks that the common fund covers all actions together.
    pub(crate) fn check_common_fund_covers_all(&self) -> Result<(), (usize, Obstacle)> {
        let mut sums: Vec<(usize, Coin)> = Vec::new();
        for (index, action) in self.actions.iter().enumerate() {
            let pooled = matches!(
                action,
                Action::Spend { cycle: Some(_), .. }
                    | Action::Contribute { cycle: Some(_), .. }
                    | Action::Pledge { .. }
            );
            let coins = action.coins().iter().filter(|_| !pooled);
            for coin in coins {
                match sums.iter_mut().find(|(_, sum)| sum.denom == coin.denom) {
                    Some((last, sum)) => {
                        *last = index;
                        sum.amount = sum.amount.saturating_add(coin.amount);
                    }
                    None => sums.push((index, coin.clone())),
                }
            }
        }
        for (index, sum) in sums {
            // A failed balance query is no reason to reject the proposal.
            if let Ok(available) = common_fund_balance(self.deps, self.env, &sum.denom) {
                check_enough(FundName::Common, available, &sum)
                    .map_err(|obstacle| (index, obstacle))?;
            }
            payments::check_joint_books_can_pay(self.deps.storage, self.env, &sum)
                .map_err(|error| (index, Obstacle::Temporary(Hindrance::TooLittle, error)))?;
        }
        Ok(())
    }

    pub(crate) fn check_charter_amendment(
        &self,
        index: usize,
        version: u32,
        spec: &CharterSpec,
    ) -> PreflightResult {
        // Named changes are merged, so they can follow a change of the trusted code.
        let is_named = matches!(self.actions.get(index), Some(Action::ChangeRules { .. }));
        let outdates =
            |action: &Action| action.changes_charter() && !(is_named && action.only_trusts_code());
        if self.actions_before(index).any(outdates) {
            return Err(permanent_obstacle(ActionError::CharterOutdated {
                written: version,
                current: version.saturating_add(1),
            }));
        }
        spec.can_begin(self.now(), self.own_address())
            .map_err(permanent_obstacle)?;
        for account in &spec.group_accounts {
            if find_seat(self.deps.storage, account).is_some() {
                return Err(to_temporary_obstacle(Hindrance::Rules)(
                    SeatError::GroupAccount {
                        account: account.clone(),
                    },
                ));
            }
        }
        let totals = registry::totals(self.deps.storage);
        let before = self.current_charter();
        if weights::changes_weighting(before.spec(), spec) {
            weights::check_few_enough_to_reweigh(totals.held)
                .map_err(to_temporary_obstacle(Hindrance::Full))?;
        }
        let core = totals.core;
        match spec.core_limit {
            Some(limit) if core > u64::from(limit) => Err(to_temporary_obstacle(Hindrance::Full)(
                RoleError::CoreLimit { limit, count: core },
            )),
            _ => Ok(()),
        }
    }

    pub(crate) fn check_cycle_can_open(
        &self,
        index: usize,
        denom: &str,
        ends_at: u64,
    ) -> PreflightResult {
        let now = self.now();
        if ends_at <= now || ends_at > now.saturating_add(MAX_CYCLE_SECONDS) {
            return Err(to_temporary_obstacle(Hindrance::Cycle)(cycle_end_error(
                now, ends_at,
            )));
        }
        let can_open = stakes::check_cycle_can_open(self.deps.storage, now, denom);
        if matches!(can_open, Err(TreasuryError::NoPledges { .. }))
            && self.earlier_action_accepts_pledge(index, denom)
        {
            return Ok(());
        }
        let reserved = can_open.map_err(to_temporary_obstacle(Hindrance::Cycle))?;
        let opens = |action: &Action| matches!(action, Action::OpenCycle { denom: other, .. } if other == denom);
        if self.actions_before(index).any(opens) {
            return Err(permanent_obstacle(TreasuryError::CycleRuns {
                cycle: reserved.next_cycle(),
                denom: denom.into(),
                ends_at,
            }));
        }
        Ok(())
    }

    pub(crate) fn check_upgrade(&self, code_id: u64) -> PreflightResult {
        let querier = &self.deps.querier;
        let own =
            querier::contract_info(querier, self.own_address()).map_err(permanent_obstacle)?;
        let wrong = |why| ActionError::Code { code_id, why };
        if own.code_id == code_id {
            return Err(to_temporary_obstacle(Hindrance::Contract)(wrong(
                Because::CodeInUse,
            )));
        }
        if own.admin.is_none() {
            return Err(permanent_obstacle(wrong(Because::NoAdmin)));
        }
        match querier::code_checksum(querier, code_id) {
            Ok(_) => Ok(()),
            Err(_) => Err(permanent_obstacle(wrong(Because::CodeNotOnChain))),
        }
    }

    pub(crate) fn check_contract_call(&self, contract: &str, msg: &[u8]) -> PreflightResult {
        let Some(why) = forbidden_call_reason(self.deps, self.env, contract, msg) else {
            let available = crate::state::links::trust::check_contract_exists(self.deps, contract);
            return available.map_err(to_temporary_obstacle(Hindrance::Contract));
        };
        let wrong = ActionError::CallTarget {
            contract: contract.into(),
            why,
        };
        Err(to_temporary_obstacle(Hindrance::Link)(wrong))
    }

    pub(crate) fn check_document_adoption(&self, document: &DocumentSpec) -> PreflightResult {
        let (storage, height) = (self.deps.storage, Height(self.env.block.height));
        check_may_replace(storage, &document.kind.key(), self.parties, height)
            .map_err(to_temporary_obstacle(Hindrance::Rules))
    }
}

pub(crate) fn check_enough(fund: FundName, available: Uint256, asked: &Coin) -> PreflightResult {
    if asked.amount <= available {
        return Ok(());
    }
    Err(to_temporary_obstacle(Hindrance::TooLittle)(
        TreasuryError::TooLittle {
            fund,
            there: available,
            asked: asked.amount,
            denom: asked.denom.clone(),
        },
    ))
}

pub(crate) fn no_link_error(group: &str) -> LinkError {
    LinkError::None {
        group: group.into(),
    }
}
