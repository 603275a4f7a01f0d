//! Who prepared an unsigned text, and who else may read it.

use std::collections::BTreeSet;

use folkmoot_journal::{Group, Model};

/// The default stands for the unknown author of a text that an earlier release stored.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Author {
    pub(super) wallet: String,
    /// The group in which the author signs. The text may be in another group's register.
    pub(super) group: String,
    /// The author's seat in `group`, or 0.
    pub(super) seat: u32,
}

impl Author {
    pub(crate) fn new(wallet: &str, home: &Group) -> Self {
        Self {
            wallet: wallet.to_owned(),
            group: home.address().to_owned(),
            seat: home.state.seats.last_of(wallet).map_or(0, |own| own.seat.0),
        }
    }

    pub(super) fn is_known(&self) -> bool {
        !self.wallet.is_empty()
    }
}

/// A signed-in wallet. It reads its own unsigned texts, and those of the other keys of its seats, which it may co-sign.
#[derive(Debug, Default)]
pub struct Reader {
    wallet: String,
    /// The group and the key.
    keys_of_own_seats: BTreeSet<(String, String)>,
}

impl Reader {
    pub(super) fn new(chain: &Model, wallet: &str) -> Self {
        let mut keys_of_own_seats = BTreeSet::new();
        for (address, group) in &chain.groups {
            let keys = group.state.seats.of(wallet).map(|seat| seat.holder.keys());
            for key in keys.into_iter().flatten() {
                keys_of_own_seats.insert((address.clone(), key.to_owned()));
            }
        }
        Self {
            wallet: wallet.to_owned(),
            keys_of_own_seats,
        }
    }

    pub(super) fn acts_for(&self, author: &Author) -> bool {
        let mut keys = self.keys_of_own_seats.iter();
        author.is_known()
            && (author.wallet == self.wallet
                || keys.any(|(group, key)| *group == author.group && *key == author.wallet))
    }
}
