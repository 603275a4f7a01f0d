//! The keys of invitations. Private keys are derived from a seed that is never stored, and only public keys are.

use std::collections::BTreeMap;

use cosmwasm_std::HexBinary;
use folkmoot_api::invitation::{Batch, Invitation, Tree};
use folkmoot_journal::Group;
use folkmoot_rules::Seconds;
use folkmoot_wallets::InvitationKey;
use serde::{Deserialize, Serialize};

use super::Invitee;
use crate::database::Database;

pub(super) const LINK_LIFETIME: Seconds = InvitationKey::LIFETIME;
/// The most sets of keys that are kept for a list, besides the current one. The others were replaced or never signed.
const MAX_SPARE: i64 = 10;

/// The secret from which the links of one sending are derived.
#[derive(Clone)]
pub(super) struct Seed(pub(super) [u8; 32]);

impl Seed {
    pub(super) fn random() -> Self {
        Self(rand::random())
    }

    pub(super) fn public_key(&self, place: u32) -> HexBinary {
        InvitationKey::derive(&self.0, place).public_key().into()
    }

    pub(super) fn link(&self, origin: &str, invitee: &Invitee) -> String {
        InvitationKey::derive(&self.0, invitee.place).link(origin, &invitee.token)
    }
}

/// What the inviter last did about one invitee. It is stored as JSON.
#[derive(Clone, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(super) enum Leaf {
    Issued {
        key: HexBinary,
        /// In Unix seconds.
        expires: u64,
        is_printed: bool,
        /// Set from asking for a link on paper until the inviter opens the sheet. The root doesn't cover it.
        #[serde(default, skip_serializing_if = "std::ops::Not::not")]
        awaits_printing: bool,
    },
    Revoked,
}

/// The leaves behind one root, by the invitees' places.
#[derive(Clone, Default, Serialize, Deserialize)]
pub(super) struct Leaves(pub(super) BTreeMap<u32, Leaf>);

impl Leaves {
    /// Returns the leaves behind a batch's current root. Leaves that don't hash to it are ignored, so that somebody who can
    /// write to the database can't have the inviter sign their keys with the next change.
    pub(super) async fn current(
        db: &Database,
        group: &Group,
        batch: &Batch,
        invitees: &[Invitee],
    ) -> Result<Self, sqlx::Error> {
        let found = sqlx::query_scalar(
            "SELECT leaves FROM invitation_keys WHERE grp = $1 AND list = $2 AND root = $3",
        );
        let found = found
            .bind(group.address())
            .bind(batch.spec.list.to_hex())
            .bind(batch.root.to_hex());
        let found: Option<String> = found.fetch_optional(db.readers()).await?;
        let leaves = found.and_then(|json| serde_json::from_str::<Self>(&json).ok());
        let is_genuine =
            |leaves: &Self| group.has_valid_root(batch) && leaves.root(invitees) == batch.root;
        Ok(leaves.filter(is_genuine).unwrap_or_default())
    }

    pub(super) fn invitations(&self, invitees: &[Invitee]) -> Vec<Invitation> {
        let invitations = invitees
            .iter()
            .filter_map(|one| match self.0.get(&one.place)? {
                Leaf::Issued { key, expires, .. } => Some(Invitation {
                    index: one.place,
                    expires: *expires,
                    standing: one.standing(),
                    key: key.clone(),
                    name: one.name.clone(),
                }),
                Leaf::Revoked => None,
            });
        invitations.collect()
    }

    pub(super) fn root(&self, invitees: &[Invitee]) -> HexBinary {
        Tree::new(&self.invitations(invitees)).root()
    }

    pub(super) async fn store(
        &self,
        db: &Database,
        group: &Group,
        batch: &Batch,
        root: &HexBinary,
        now: u64,
    ) -> Result<(), sqlx::Error> {
        let (group, list) = (group.address(), batch.spec.list.to_hex());
        let mut transaction = db.begin_write().await?;
        let prune = sqlx::query(
            "DELETE FROM invitation_keys WHERE grp = $1 AND list = $2 AND root != $3 AND root NOT IN \
             (SELECT root FROM invitation_keys WHERE grp = $1 AND list = $2 ORDER BY at DESC LIMIT $4)",
        );
        let prune = prune
            .bind(group)
            .bind(&list)
            .bind(batch.root.to_hex())
            .bind(MAX_SPARE);
        prune.execute(transaction.connection()).await?;
        let insert = sqlx::query(
            "INSERT INTO invitation_keys (grp, list, root, leaves, at) VALUES ($1, $2, $3, $4, $5) \
             ON CONFLICT (grp, list, root) DO UPDATE SET leaves = $4, at = $5",
        );
        let insert = insert.bind(group).bind(&list).bind(root.to_hex());
        let insert = insert
            .bind(serde_json::json!(self).to_string())
            .bind(now.cast_signed());
        insert.execute(transaction.connection()).await?;
        transaction.commit().await
    }
}
