//! Storage for a joint group's books, and the checks that only read them.

use cosmwasm_std::{Coin, Storage, Uint128};
use folkmoot_api::books::Entry;
use folkmoot_api::joint_books::{JointBooks, PartnerShare, ShareDue, VentureStage};

use crate::error::{ContractError, VentureError};
use crate::limits::MAX_DUE_SHARES;
use crate::msg::SeatId;
use crate::state::seats::registry::{self, find_seat};
use crate::state::table::{Single, Table};

const JOINT_BOOKS: Single<JointBooks> = Single::new("4");
/// Every share as it was approved, by reference, so that a late or bounced transfer is never taken for income or a cost.
const SHARES: Table<&str, ShareDue> = Table::new("%");

pub(crate) fn may_load(storage: &dyn Storage) -> Option<JointBooks> {
    JOINT_BOOKS.may_load(storage)
}

pub(crate) fn load(storage: &dyn Storage) -> Result<JointBooks, ContractError> {
    Ok(may_load(storage).ok_or(VentureError::NoBooks)?)
}

pub(crate) fn save(storage: &mut dyn Storage, books: &JointBooks) {
    JOINT_BOOKS.save(storage, books);
}

pub(crate) fn remove(storage: &mut dyn Storage) {
    JOINT_BOOKS.remove(storage);
}

pub(crate) fn load_share(storage: &dyn Storage, reference: &str) -> Option<ShareDue> {
    SHARES.may_load(storage, reference)
}

pub(crate) fn save_share(storage: &mut dyn Storage, share: &ShareDue) {
    SHARES.save(storage, &share.entry.reference, share);
}

/// Stores the shares of books that have no accounts yet. Earlier contracts forgot a confirmed share's reference, so the
/// total of those is stored under the partner's address.
pub(crate) fn save_shares_of_books_without_accounts(storage: &mut dyn Storage, books: &JointBooks) {
    for due in &books.due {
        save_share(storage, due);
    }
    for partner in &books.partners {
        if !partner.paid_in.is_zero() {
            let entry = Entry {
                amount: books.coin(partner.paid_in.u128()),
                reference: partner.group.clone(),
                reversal: false,
            };
            save_share(storage, &ShareDue::new(partner.group.clone(), entry));
        }
    }
}

/// Finds the share that an entry pays or reverses. A forgotten share is recognised by the payer's address, with which its
/// reference starts, and is stored from then on.
pub(crate) fn find_or_restore_share(storage: &mut dyn Storage, entry: &Entry) -> Option<ShareDue> {
    let mut share = load_share(storage, &entry.reference);
    if share.is_none()
        && entry.reversal
        && let Some((payer, _)) = entry.reference.split_once('/')
    {
        share = load_share(storage, payer);
        if let Some(forgotten) = &mut share {
            forgotten.entry.reference.clone_from(&entry.reference);
            save_share(storage, forgotten);
        }
    }
    share
}

/// Loads the books of a joint group that has started and hasn't ended.
pub(crate) fn load_running(storage: &dyn Storage) -> Result<JointBooks, ContractError> {
    let books = load(storage)?;
    match books.stage {
        VentureStage::Running {} => Ok(books),
        stage => Err(not_running_error(stage)),
    }
}

pub(crate) fn not_running_error(stage: VentureStage) -> ContractError {
    match stage {
        VentureStage::Forming { .. } => VentureError::Forming.into(),
        _ => VentureError::Ended.into(),
    }
}

/// Fails until all partners have agreed. Otherwise the first to join could change the terms while the others vote.
pub(crate) fn check_not_forming(storage: &dyn Storage) -> Result<(), ContractError> {
    match may_load(storage).map(|books| books.stage) {
        Some(VentureStage::Forming { .. }) => Err(VentureError::Forming.into()),
        _ => Ok(()),
    }
}

/// Adds the member groups that were admitted since the record was last written.
pub(crate) fn add_new_partners(storage: &dyn Storage, books: &mut JointBooks) {
    for (id, seat) in registry::group_seats(storage, None, usize::MAX) {
        if !books.partners.iter().any(|partner| partner.seat == id) {
            let group = seat.group().unwrap_or_default();
            books.partners.push(PartnerShare::new(id, group.into()));
        }
    }
}

/// Removes the groups that were only invited.
pub(crate) fn remove_partners_not_joined(
    storage: &dyn Storage,
    books: &mut JointBooks,
) -> Result<(), ContractError> {
    for partner in std::mem::take(&mut books.partners) {
        if registry::load(storage, partner.seat)?.has_joined() {
            books.partners.push(partner);
        }
    }
    Ok(())
}

pub(crate) fn partner_mut<'a>(
    books: &'a mut JointBooks,
    group: &str,
) -> Result<&'a mut PartnerShare, VentureError> {
    let matching = books
        .partners
        .iter_mut()
        .find(|partner| partner.group == group);
    matching.ok_or_else(|| VentureError::NotAPartner {
        group: group.into(),
    })
}

/// Returns the seat of a member group whose link is complete.
pub(crate) fn linked_seat(storage: &dyn Storage, group: &str) -> Result<SeatId, ContractError> {
    match find_seat(storage, group) {
        Some((id, seat)) if seat.is_group() && seat.has_joined() => Ok(id),
        _ => Err(VentureError::NotAPartner {
            group: group.into(),
        }
        .into()),
    }
}

/// Returns the seat of a current or former member group.
pub(crate) fn current_or_former_seat(
    storage: &dyn Storage,
    group: &str,
) -> Result<SeatId, ContractError> {
    linked_seat(storage, group).or_else(|error| registry::former_seat(storage, group).ok_or(error))
}

pub(crate) fn check_denom(books: &JointBooks, denom: &str) -> Result<(), VentureError> {
    if denom == books.denom {
        return Ok(());
    }
    Err(VentureError::Currency {
        denom: books.denom.clone(),
        found: denom.into(),
    })
}

/// Deducts a share from the amount that a partner was asked for. A partner that could put in more would dilute the
/// others' claim to the joint income.
pub(crate) fn deduct_from_requested_share(
    books: &mut JointBooks,
    now: u64,
    group: &str,
    amount: &Coin,
) -> Result<(), VentureError> {
    match books.stage {
        VentureStage::Running {} => {}
        VentureStage::Forming { agree_by } if now < agree_by => {}
        _ => return Err(VentureError::Ended),
    }
    check_denom(books, &amount.denom)?;
    if books.due.iter().filter(|due| due.group == group).count() >= MAX_DUE_SHARES {
        return Err(VentureError::TooManyDue {
            limit: MAX_DUE_SHARES,
        });
    }
    let partner = partner_mut(books, group)?;
    match Uint128::try_from(amount.amount) {
        Ok(units) if units <= partner.requested => {
            partner.requested = partner.requested.saturating_sub(units);
            Ok(())
        }
        _ => Err(VentureError::NotRequested {
            left: Coin::new(partner.requested, amount.denom.as_str()).to_string(),
            amount: amount.to_string(),
        }),
    }
}
