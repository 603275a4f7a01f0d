//! Reads the chain's value for each key of a group.

use std::collections::BTreeSet;

use folkmoot_api::charter::{Basis, Weighting};
use folkmoot_api::msg::{LinkState, SeatView};
use folkmoot_api::wallet::Holder;
use folkmoot_protocol::reference::Reference;

use super::chain_state::{ChainState, GroupState};
use super::edit::{Detail, Key, Value, Values};
use super::members::Member;
use super::rules;
use crate::CliError;

#[derive(Default)]
pub struct Observed {
    pub values: Values,
    /// The values that no query reveals: private names, and fixed weights that don't count at present.
    pub hidden: BTreeSet<Key>,
}

impl Observed {
    /// `overseers` are the oversight groups that may have agreed before the group has appointed them.
    pub async fn read(
        state: &GroupState,
        members: &[Member],
        overseers: &BTreeSet<String>,
        chain: &mut ChainState<'_>,
    ) -> Result<Self, CliError> {
        let mut observed = Self::default();
        let rules = rules::values(&state.charter.charter).into_iter();
        observed
            .values
            .extend(rules.map(|(key, value)| (Key::Rules(key), value)));
        if state.has_bylaws {
            observed.values.insert(Key::Bylaws, Value::Yes);
        }
        observed.read_oversight(state, overseers, chain).await?;
        for member in members {
            let seat = member.seat.and_then(|seat| state.seats.get(&seat));
            if let Some(seat) = seat {
                observed.add_seat(member.id, seat, state);
            }
            let Holder::Group { address, .. } = &member.spec.holder else {
                continue;
            };
            let mut has_joined = seat.is_some_and(|seat| seat.link == Some(LinkState::Linked));
            if !has_joined && let Some(below) = chain.founded(address).await? {
                has_joined = below
                    .uplinks
                    .iter()
                    .any(|link| link.group == state.view.address);
            }
            if has_joined {
                observed
                    .values
                    .insert(Key::member(member.id, Detail::Join), Value::Yes);
            }
        }
        Ok(observed)
    }

    async fn read_oversight(
        &mut self,
        state: &GroupState,
        overseers: &BTreeSet<String>,
        chain: &mut ChainState<'_>,
    ) -> Result<(), CliError> {
        for address in overseers {
            let Some(overseer) = chain.founded(address).await? else {
                continue;
            };
            let mut reviewed = overseer.reviewed.iter();
            if let Some(link) = reviewed.find(|link| link.group == state.view.address) {
                let time = Value::ResponseTime(link.response_time);
                self.values.insert(Key::Acceptance(address.clone()), time);
            }
        }
        for link in &state.houses {
            let time = Value::ResponseTime(link.response_time);
            if link.state == LinkState::Linked {
                self.values
                    .insert(Key::Acceptance(link.group.clone()), time.clone());
            }
            self.values.insert(Key::Overseer(link.group.clone()), time);
        }
        Ok(())
    }

    fn add_seat(&mut self, id: u32, seat: &SeatView, state: &GroupState) {
        let key = |detail| Key::member(id, detail);
        self.values.extend([
            (key(Detail::Seat), Value::Yes),
            (key(Detail::Name), Value::Name(seat.name.clone())),
            (key(Detail::Holder), Value::Holder(seat.holder.clone())),
            (key(Detail::Standing), Value::Standing(seat.standing)),
            (key(Detail::Weight), Value::Weight(seat.weight)),
        ]);
        if state.representatives.contains(&seat.seat) {
            self.values.insert(key(Detail::Representative), Value::Yes);
        }
        if Reference::parse(&seat.name).is_some() {
            self.hidden.insert(key(Detail::Name));
        }
        if !shows_fixed_weight(seat, state.charter.charter.weighting) {
            self.hidden.insert(key(Detail::Weight));
        }
    }
}

fn shows_fixed_weight(seat: &SeatView, weighting: Weighting) -> bool {
    let votes = seat.standing.is_core() && seat.link != Some(LinkState::Offered);
    votes && weighting.basis == Basis::Fixed && weighting.cap.is_none_or(|cap| seat.weight < cap)
}
