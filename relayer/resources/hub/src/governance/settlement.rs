//! One payment for several costs.
//!
//! The proposal's link lists the costs, so that every server can check it from the chain alone:
//! `ORIGIN/commons/costs/ITEM.ITEM`. An item is the aggregate's id and the first five bytes of its motion's hash, in
//! URL-safe base64, followed by the amount in cents. The link's hash is the SHA-256 of that list.

use base64::Engine;
use base64::prelude::BASE64_URL_SAFE_NO_PAD;
use folkmoot_api::action::Action;
use folkmoot_api::msg::{ContentView, Text, TextView};
use folkmoot_commons::Motion;
use sha2::{Digest, Sha256};
use uuid::Uuid;

use super::content::cited;

const PATH: &str = "/commons/costs/";
/// The length of an item without its amount.
const ENCODED_LENGTH: usize = 28;

/// Returns as much of a motion's hash, in hex, as an item has. It tells an investment's tranches apart.
pub(crate) fn short_hash(sha256: &str) -> &str {
    sha256.get(..10).unwrap_or(sha256)
}

/// One of the costs that a proposal pays together.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SettledCost {
    /// The booking or other agreement.
    pub id: Uuid,
    /// In the smallest unit of the payee's currency.
    pub cents: i64,
    pub(super) short_hash: String,
}

impl SettledCost {
    /// Returns the costs that a proposal claims to pay together. Nothing says that they are owed.
    pub fn all_in(content: &ContentView) -> Vec<Self> {
        let TextView::Linked { uri, sha256 } = &content.text else {
            return Vec::new();
        };
        uri.rsplit_once(PATH)
            .filter(|(_, list)| Sha256::digest(list)[..] == sha256[..])
            .and_then(|(_, list)| list.split('.').map(Self::parse).collect())
            .unwrap_or_default()
    }

    fn parse(item: &str) -> Option<Self> {
        let (encoded, cents) = item.split_at_checked(ENCODED_LENGTH)?;
        let bytes = BASE64_URL_SAFE_NO_PAD.decode(encoded).ok()?;
        let (id, hash) = bytes.split_first_chunk::<16>()?;
        Some(Self {
            id: Uuid::from_bytes(*id),
            cents: cents.parse().ok().filter(|cents: &i64| *cents > 0)?,
            short_hash: hex::encode(hash),
        })
    }

    fn encode(&self) -> String {
        let mut bytes = self.id.as_bytes().to_vec();
        bytes.extend(hex::decode(&self.short_hash).unwrap_or_default());
        format!("{}{}", BASE64_URL_SAFE_NO_PAD.encode(bytes), self.cents)
    }

    pub(super) fn is_for(&self, motion: &Motion) -> bool {
        #[derive(serde::Deserialize)]
        struct Terms {
            about: Uuid,
        }
        self.short_hash == short_hash(&motion.sha256)
            && serde_json::from_slice(motion.text.as_bytes())
                .is_ok_and(|terms: Terms| terms.about == self.id)
    }
}

/// Returns the aggregate and the short hash of each cost that a proposal claims to pay, alone or with others.
pub(super) fn claimed_costs(content: &ContentView) -> Vec<(Uuid, String)> {
    let mut actions = content.actions.iter();
    if !actions.any(|action| matches!(action, Action::Spend { .. })) {
        return Vec::new();
    }
    let together = SettledCost::all_in(content);
    if together.is_empty() {
        let only = cited(content).map(|(id, sha256)| (id, short_hash(&sha256).to_owned()));
        return only.into_iter().collect();
    }
    let costs = together.into_iter();
    costs.map(|cost| (cost.id, cost.short_hash)).collect()
}

/// Returns the link that lists costs, after dropping the last ones until it fits in a proposal.
pub(super) fn link(origin: &str, costs: &mut Vec<SettledCost>) -> Text {
    let mut length = origin.len() + PATH.len();
    costs.retain(|cost| {
        length += cost.encode().len() + 1;
        length <= folkmoot_api::limits::MAX_URI
    });
    let list = costs
        .iter()
        .map(SettledCost::encode)
        .collect::<Vec<_>>()
        .join(".");
    Text::Linked {
        uri: format!("{origin}{PATH}{list}"),
        sha256: Sha256::digest(&list).to_vec().into(),
    }
}
