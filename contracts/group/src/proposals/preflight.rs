//! Predicts whether a proposal can be executed. An action that could never succeed is rejected, and one that would fail
//! today opens with a warning. The same checks explain why an execution has failed.
//!
//! Actions are checked in order, each taking the earlier actions of the proposal into account.

mod funding;
mod joint_books;
mod links;
mod recovery;
mod seats;

use cosmwasm_std::{Coin, Deps, Env, Response, Uint256};

use crate::action::{Action, ActionError};
use crate::charter::charter_store::charter_in_force;
use crate::charter::{Charter, CharterSpec};
use crate::document::DocumentSpec;
use crate::documents::adopting::check_owner;
use crate::error::{ContractError, LinkError, RoleError, SeatError, TreasuryError};
use crate::events::Event;
use crate::joint_books::payments;
use crate::json::binary;
use crate::limits::MAX_CYCLE_SECONDS;
use crate::links::trust::{call_target, check_trusted};
use crate::msg::{Height, Hindrance, ProposalId, SeatId, Warning};
use crate::proposals::action_checks::cycle_end;
use crate::querier;
use crate::roles::appointments;
use crate::seats::registry::find_seat;
use crate::seats::{registry, weights};
use crate::treasury::cycle_time::clock;
use crate::treasury::funds::common_fund;
use crate::treasury::stakes;

/// A reason why an action would fail.
pub(crate) enum Obstacle {
    /// The action could never succeed.
    Never(ContractError),
    /// The action would fail today, but may succeed later.
    Today(Hindrance, ContractError),
}

pub(crate) type Seen = Result<(), Obstacle>;

pub(crate) fn never(error: impl Into<ContractError>) -> Obstacle {
    Obstacle::Never(error.into())
}

pub(crate) fn today<E: Into<ContractError>>(what: Hindrance) -> impl Fn(E) -> Obstacle {
    move |error| Obstacle::Today(what, error.into())
}

/// A proposal's actions, with the state to check them against.
pub(crate) struct Outlook<'a> {
    pub(crate) deps: Deps<'a>,
    pub(crate) env: &'a Env,
    pub(crate) parties: &'a [SeatId],
    pub(crate) actions: &'a [Action],
}

/// Adds a new proposal's warnings to the response: one event each, and the whole list as response data.
pub(crate) fn tell(response: Response, proposal: ProposalId, warnings: &[Warning]) -> Response {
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

impl Outlook<'_> {
    pub(crate) fn own(&self) -> &str {
        self.env.contract.address.as_str()
    }

    pub(crate) fn now(&self) -> u64 {
        self.env.block.time.seconds()
    }

    pub(crate) fn charter_now(&self) -> Result<Charter, Obstacle> {
        let (_, charter) = charter_in_force(self.deps.storage).map_err(never)?;
        Ok(charter)
    }

    /// Returns the actions before the one at `place`.
    pub(crate) fn earlier(&self, place: usize) -> impl Iterator<Item = &Action> {
        self.actions.iter().take(place)
    }

    /// Whether the proposal amends the charter.
    pub(crate) fn amends(&self) -> bool {
        self.actions.iter().any(Action::changes_charter)
    }

    pub(crate) fn role(&self, name: &str) -> Seen {
        appointments::role(self.deps.storage, name)
            .map(drop)
            .map_err(never)
    }

    /// A proposal that starts by changing the trusted code is checked only when it is executed.
    pub(crate) fn trusted(&self, group: &str) -> Seen {
        if self.actions.first().is_some_and(Action::only_trusts_code) {
            return Ok(());
        }
        check_trusted(self.deps, self.env, group).map_err(today(Hindrance::Contract))
    }

    /// Checks that a cycle's pool covers this payment and the earlier ones.
    pub(crate) fn pool(&self, place: usize, amount: &[Coin], cycle: Option<u32>) -> Seen {
        let Some(number) = cycle else {
            return Ok(());
        };
        let now = clock(self.deps.storage, self.env).map_err(never)?;
        for coin in amount {
            let cycle = stakes::cycle(self.deps.storage, &coin.denom, number)
                .map_err(today(Hindrance::Cycle))?;
            if now.at >= cycle.ends_at {
                return Err(never(TreasuryError::CycleEnded {
                    cycle: number,
                    denom: coin.denom.clone(),
                    ends_at: cycle.ends_at,
                }));
            }
            let mut all = coin.clone();
            let earlier = self.earlier(place);
            for other in earlier.filter(|action| action.cycle() == Some(number)) {
                for drawn in other.coins().iter().filter(|one| one.denom == coin.denom) {
                    all.amount = all.amount.saturating_add(drawn.amount);
                }
            }
            too_little(
                format!("the pool of cycle {number}"),
                cycle.pool.into(),
                &all,
            )?;
        }
        Ok(())
    }

    /// Checks that the common fund covers all actions together.
    pub(crate) fn funds(&self) -> Result<(), (usize, Obstacle)> {
        let mut sums: Vec<(usize, Coin)> = Vec::new();
        for (place, action) in self.actions.iter().enumerate() {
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
                        *last = place;
                        sum.amount = sum.amount.saturating_add(coin.amount);
                    }
                    None => sums.push((place, coin.clone())),
                }
            }
        }
        for (place, sum) in sums {
            // A failed balance query is no reason to reject the proposal.
            if let Ok(there) = common_fund(self.deps, self.env, &sum.denom) {
                too_little("the common fund".into(), there, &sum)
                    .map_err(|obstacle| (place, obstacle))?;
            }
            payments::check(self.deps.storage, self.env, &sum)
                .map_err(|error| (place, Obstacle::Today(Hindrance::TooLittle, error)))?;
        }
        Ok(())
    }

    pub(crate) fn charter(&self, place: usize, version: u32, spec: &CharterSpec) -> Seen {
        // Named changes are merged, so they can follow a change of the trusted code.
        let is_named = matches!(self.actions.get(place), Some(Action::ChangeRules { .. }));
        let outdates =
            |action: &Action| action.changes_charter() && !(is_named && action.only_trusts_code());
        if self.earlier(place).any(outdates) {
            return Err(never(ActionError::Outdated {
                what: "charter version",
                written: version,
                current: version.saturating_add(1),
            }));
        }
        spec.can_begin(self.now(), self.own()).map_err(never)?;
        for account in &spec.group_accounts {
            if find_seat(self.deps.storage, account)
                .map_err(never)?
                .is_some()
            {
                return Err(today(Hindrance::Rules)(SeatError::GroupAccount {
                    account: account.clone(),
                }));
            }
        }
        let totals = registry::totals(self.deps.storage).map_err(never)?;
        let before = self.charter_now()?;
        if weights::are_moved(before.spec(), spec) {
            weights::check_countable(totals.held).map_err(today(Hindrance::Full))?;
        }
        let core = totals.core;
        match spec.core_limit {
            Some(limit) if core > u64::from(limit) => {
                Err(today(Hindrance::Full)(RoleError::CoreLimit {
                    limit,
                    count: core,
                }))
            }
            _ => Ok(()),
        }
    }

    pub(crate) fn cycle(&self, place: usize, denom: &str, ends_at: u64) -> Seen {
        let now = self.now();
        if ends_at <= now || ends_at > now.saturating_add(MAX_CYCLE_SECONDS) {
            return Err(today(Hindrance::Cycle)(cycle_end(now, ends_at)));
        }
        let may = stakes::may_open(self.deps.storage, now, denom);
        if matches!(may, Err(TreasuryError::NoPledges { .. }))
            && self.accepts_pledge(place, denom)?
        {
            return Ok(());
        }
        let books = may.map_err(today(Hindrance::Cycle))?;
        let opens = |action: &Action| matches!(action, Action::OpenCycle { denom: other, .. } if other == denom);
        match self.earlier(place).any(opens) {
            true => Err(never(TreasuryError::CycleRuns {
                cycle: books.next_cycle(),
                denom: denom.into(),
                ends_at,
            })),
            false => Ok(()),
        }
    }

    pub(crate) fn code(&self, code_id: u64) -> Seen {
        let querier = &self.deps.querier;
        let own = querier::contract_info(querier, self.own()).map_err(never)?;
        let wrong = |why| ActionError::Code { code_id, why };
        if own.code_id == code_id {
            return Err(today(Hindrance::Contract)(wrong("is this group's already")));
        }
        if own.admin.is_none() {
            return Err(never(wrong(
                "can't be this group's, which nobody can change",
            )));
        }
        match querier::checksum(querier, code_id) {
            Ok(_) => Ok(()),
            Err(_) => Err(never(wrong("is not on this chain"))),
        }
    }

    pub(crate) fn call(&self, contract: &str, msg: &[u8]) -> Seen {
        let Some(why) = call_target(self.deps, self.env, contract, msg).map_err(never)? else {
            let there = crate::links::trust::check_contract(self.deps, contract);
            return there.map_err(today(Hindrance::Contract));
        };
        let wrong = ActionError::CallTarget {
            contract: contract.into(),
            why,
        };
        Err(today(Hindrance::Link)(wrong))
    }

    pub(crate) fn document(&self, document: &DocumentSpec) -> Seen {
        let (storage, height) = (self.deps.storage, Height(self.env.block.height));
        check_owner(storage, &document.kind.key(), self.parties, height)
            .map_err(today(Hindrance::Rules))
    }
}

pub(crate) fn too_little(fund: String, there: Uint256, asked: &Coin) -> Seen {
    if asked.amount <= there {
        return Ok(());
    }
    Err(today(Hindrance::TooLittle)(TreasuryError::TooLittle {
        fund,
        there,
        asked: asked.amount,
        denom: asked.denom.clone(),
    }))
}

pub(crate) fn no_link(group: &str) -> LinkError {
    LinkError::None {
        group: group.into(),
    }
}
