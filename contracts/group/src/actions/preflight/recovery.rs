//! Checks before the vote on recoveries, and on actions that voters could mistake for one.

use folkmoot_api::books::is_booked;

use crate::action::Action;
use crate::actions::preflight::{
    Obstacle, Preflight, PreflightResult, permanent_obstacle, to_temporary_obstacle,
};
use crate::error::{ContractError, RecoveryError, Refusal};
use crate::events::coin_list;
use crate::msg::{Height, Hindrance, SeatId, Warning};
use crate::recovery::{finish, start};
use crate::treasury::queries::{money_due_on_leaving, pay_out_address};
use crate::wallet::Wallet;

impl Preflight<'_> {
    pub(crate) fn check_recovery_wallet(
        &self,
        seat: SeatId,
        wallet: &Wallet,
    ) -> Result<Wallet, Obstacle> {
        start::check_new_wallet(self.deps, self.env, seat, wallet.clone())
            .map_err(permanent_obstacle)
    }

    pub(crate) fn check_recovery_settlement(
        &self,
        seat: SeatId,
        wallet: Option<&Wallet>,
    ) -> PreflightResult {
        let wallet = wallet.map(|wallet| self.check_recovery_wallet(seat, wallet));
        let (wallet, height) = (wallet.transpose()?, Height(self.env.block.height));
        let Err(error) = finish::load_recovery_if_settleable(
            self.deps.storage,
            self.env,
            height,
            seat,
            wallet.as_ref(),
        ) else {
            return Ok(());
        };
        // The guardians can still name the wallet during the vote.
        Err(match error.refusal() {
            Refusal::Recovery(RecoveryError::NotEndorsed { .. }) => {
                to_temporary_obstacle(Hindrance::Rules)(error)
            }
            _ => permanent_obstacle(error),
        })
    }

    /// Adds a warning, with amount and address, for each seat with money that is removed or handed to another holder.
    pub(crate) fn warn_of_removed_seats_money(
        &self,
        warnings: &mut Vec<Warning>,
    ) -> Result<(), ContractError> {
        for (index, action) in (0..).zip(self.actions) {
            let (Action::RemoveSeat { seat }
            | Action::ChangeSeat {
                seat,
                holder: Some(_),
                ..
            }) = *action
            else {
                continue;
            };
            // The treasurer repays money in the books, whatever the pay-out address.
            let mut coins = money_due_on_leaving(self.deps, seat)?;
            coins.retain(|coin| !is_booked(coin));
            let coins = coin_list(&coins);
            if coins.is_empty() {
                continue;
            }
            let reason = match pay_out_address(self.deps, self.env, seat)?.address {
                Some(address) => RecoveryError::StakeLeaves {
                    seat,
                    coins,
                    address,
                },
                None => RecoveryError::StakeLocked { seat, coins },
            };
            warnings.push(Warning {
                action: index,
                what: Hindrance::Stake,
                reason: ContractError::from(reason).to_string(),
            });
        }
        Ok(())
    }
}
