//! Reads and writes a [`GroupMsg`], which is never part of a stored record.
//!
//! The message's name selects the variant, and [`ExecuteMsg`] gets every other name. Serde's `untagged` would try each
//! variant in turn, and its error wouldn't name the field that is wrong.

use std::fmt;

use folkmoot_wire::{Decode, Encode, Names, Sink, Source, Tree};
use serde::de::value::{EnumAccessDeserializer, StrDeserializer};
use serde::de::{DeserializeSeed, EnumAccess, Error as _, VariantAccess, Visitor};
use serde::{Deserialize, Deserializer};

use super::GroupMsg;
use crate::msg::ExecuteMsg;

/// `decode` and `encode` refer to the variants by their positions here.
const NAMES: Names = &[
    "confirm_officers",
    "set_up",
    "propose_under",
    "carry_orders",
    "perform_order",
    "retry_order",
    "offer_seat",
];

impl Decode for GroupMsg {
    fn decode(source: &mut Source<'_>) -> Self {
        if !source.has_key_among(NAMES) {
            return Self::Base(ExecuteMsg::decode(source));
        }
        match source.variant(NAMES) {
            0 => Self::ConfirmOfficers(Decode::decode(source)),
            1 => Self::SetUp(Decode::decode(source)),
            2 => Self::ProposeUnder(Decode::decode(source)),
            3 => {
                source.fields(&["orders"]);
                let orders = Decode::decode(source);
                Self::CarryOrders { orders }
            }
            4 => {
                source.fields(&["order"]);
                let order = Decode::decode(source);
                Self::PerformOrder { order }
            }
            5 => {
                source.fields(&["index", "order"]);
                let index = Decode::decode(source);
                let order = Decode::decode(source);
                Self::RetryOrder { index, order }
            }
            _ => Self::OfferSeat(Decode::decode(source)),
        }
    }
}

impl Encode for GroupMsg {
    fn encode(&self, sink: &mut Sink) {
        match self {
            Self::Base(msg) => return msg.encode(sink),
            Self::ConfirmOfficers(msg) => {
                sink.variant(NAMES, 0);
                msg.encode(sink);
            }
            Self::SetUp(msg) => {
                sink.variant(NAMES, 1);
                msg.encode(sink);
            }
            Self::ProposeUnder(msg) => {
                sink.variant(NAMES, 2);
                msg.encode(sink);
            }
            Self::CarryOrders { orders } => {
                sink.variant(NAMES, 3);
                sink.fields(&["orders"]);
                orders.encode(sink);
                sink.end_fields();
            }
            Self::PerformOrder { order } => {
                sink.variant(NAMES, 4);
                sink.fields(&["order"]);
                order.encode(sink);
                sink.end_fields();
            }
            Self::RetryOrder { index, order } => {
                sink.variant(NAMES, 5);
                sink.fields(&["index", "order"]);
                index.encode(sink);
                order.encode(sink);
                sink.end_fields();
            }
            Self::OfferSeat(seat) => {
                sink.variant(NAMES, 6);
                seat.encode(sink);
            }
        }
        sink.end_variant();
    }
}

impl<'de> Deserialize<'de> for GroupMsg {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        deserializer.deserialize_enum("GroupMsg", NAMES, MessageVisitor)
    }
}

struct MessageVisitor;

impl<'de> Visitor<'de> for MessageVisitor {
    type Value = GroupMsg;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("a message to a group")
    }

    fn visit_enum<A: EnumAccess<'de>>(self, access: A) -> Result<GroupMsg, A::Error> {
        let (name, content) = access.variant::<String>()?;
        if NAMES.contains(&name.as_str()) {
            let message = Tree::Object(vec![(name, content.newtype_variant()?)]);
            return message.decode().map_err(A::Error::custom);
        }
        let variant = EnumAccessDeserializer::new(NamedVariant { name, content });
        ExecuteMsg::deserialize(variant).map(GroupMsg::Base)
    }
}

/// A variant whose name has already been read.
struct NamedVariant<V> {
    name: String,
    content: V,
}

impl<'de, V: VariantAccess<'de>> EnumAccess<'de> for NamedVariant<V> {
    type Error = V::Error;
    type Variant = V;

    fn variant_seed<S: DeserializeSeed<'de>>(self, seed: S) -> Result<(S::Value, V), V::Error> {
        let name = seed.deserialize(StrDeserializer::<V::Error>::new(&self.name))?;
        Ok((name, self.content))
    }
}
