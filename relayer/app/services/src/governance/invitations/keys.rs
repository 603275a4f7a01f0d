//! The keys of invitations. Private keys are derived from a seed that is never stored, and only public keys are.

use std::collections::BTreeMap;

use cosmwasm_std::HexBinary;
use folkmoot_api::invitation::{Batch, Invitation, Tree};
use folkmoot_journal::Group;
use folkmoot_rules::Seconds;
use folkmoot_wallets::InvitationKey;
use serde::{Deserialize, Serialize};
use sha2::{Digest, Sha256};

use crate::base::database::Database;
use crate::base::people::invitee::{Invitee, raise_version};

pub(super) const LINK_LIFETIME: Seconds = InvitationKey::LIFETIME;
/// The most sets of keys that are kept for a list, besides the current one. The others were replaced or never signed.
const MAX_SPARE: i64 = 10;

/// The secret from which the links of one sending are derived.
#[derive(Clone)]
pub struct Seed([u8; 32]);

impl Seed {
    pub(super) fn random() -> Self {
        Self(rand::random())
    }

    pub fn from_hex(text: &str) -> Option<Self> {
        hex::FromHex::from_hex(text).ok().map(Self)
    }

    pub fn to_hex(&self) -> String {
        hex::encode(self.0)
    }

    pub fn public_key(&self, place: u32) -> HexBinary {
        InvitationKey::derive(&self.0, place).public_key().into()
    }

    pub fn link(&self, origin: &str, invitee: &Invitee) -> String {
        InvitationKey::derive(&self.0, invitee.place).link(origin, &invitee.token)
    }

    /// Identifies the links that this seed prints or mails, without the cost of deriving their keys.
    pub(super) fn sheet(&self) -> u64 {
        let hash = Sha256::new().chain_update("sheet").chain_update(self.0);
        let start = hash.finalize().first_chunk().copied();
        u64::from_be_bytes(start.unwrap_or_default())
    }
}

/// The inviter's latest step for one invitee. It is stored as JSON.
#[derive(Clone, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub(super) enum Leaf {
    Issued {
        key: HexBinary,
        /// In Unix seconds.
        expires: u64,
        is_printed: bool,
        /// Whether the link counts as printed only once the inviter has opened its sheet. The root doesn't cover it.
        #[serde(default, skip_serializing_if = "std::ops::Not::not")]
        awaits_printing: bool,
        /// See [`Seed::sheet`]. The root doesn't cover it.
        #[serde(default, skip_serializing_if = "Option::is_none")]
        sheet: Option<u64>,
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
        let is_genuine =
            |leaves: &Self| group.has_valid_root(batch) && leaves.root(invitees) == batch.root;
        let leaves = Self::unchecked(db, group, batch).await?;
        Ok(leaves.filter(is_genuine).unwrap_or_default())
    }

    /// Like [`Self::current`], without the cost of hashing. Never have anybody sign these leaves.
    pub(super) async fn unchecked(
        db: &Database,
        group: &Group,
        batch: &Batch,
    ) -> Result<Option<Self>, sqlx::Error> {
        let json: Option<String> = sqlx::query_scalar(
            "SELECT leaves FROM invitation_keys WHERE grp = $1 AND list = $2 AND root = $3",
        )
        .bind(group.address())
        .bind(batch.spec.list.to_hex())
        .bind(batch.root.to_hex())
        .fetch_optional(db.readers())
        .await?;
        Ok(json.and_then(|json| serde_json::from_slice(json.as_bytes()).ok()))
    }

    fn invitations(&self, invitees: &[Invitee]) -> Vec<Invitation> {
        let invitation = |invitee: &Invitee| match self.0.get(&invitee.place)? {
            Leaf::Issued { key, expires, .. } => Some(Invitation {
                index: invitee.place,
                expires: *expires,
                standing: invitee.standing(),
                key: key.clone(),
                name: invitee.name.clone(),
            }),
            Leaf::Revoked => None,
        };
        invitees.iter().filter_map(invitation).collect()
    }

    pub(super) fn root(&self, invitees: &[Invitee]) -> HexBinary {
        Tree::new(&self.invitations(invitees)).root()
    }

    pub(super) async fn store(
        &self,
        db: &Database,
        group: &str,
        batch: &Batch,
        root: &HexBinary,
        now: u64,
    ) -> Result<(), sqlx::Error> {
        let list = batch.spec.list.to_hex();
        let mut transaction = db.begin_write().await?;
        sqlx::query(
            "DELETE FROM invitation_keys WHERE grp = $1 AND list = $2 AND root != $3 AND root NOT IN \
             (SELECT root FROM invitation_keys WHERE grp = $1 AND list = $2 ORDER BY at DESC LIMIT $4)",
        )
        .bind(group)
        .bind(&list)
        .bind(batch.root.to_hex())
        .bind(MAX_SPARE)
        .execute(transaction.connection())
        .await?;
        sqlx::query(
            "INSERT INTO invitation_keys (grp, list, root, leaves, at) VALUES ($1, $2, $3, $4, $5) \
             ON CONFLICT (grp, list, root) DO UPDATE SET leaves = $4, at = $5",
        )
        .bind(group)
        .bind(&list)
        .bind(root.to_hex())
        .bind(serde_json::json!(self).to_string())
        .bind(now.cast_signed())
        .execute(transaction.connection())
        .await?;
        raise_version(transaction.connection(), group, &list).await?;
        transaction.commit().await
    }
}

/// The invitations behind one root, with their Merkle tree.
pub(super) struct Proofs {
    /// In the order of their places.
    invitations: Vec<Invitation>,
    tree: Tree,
}

impl Proofs {
    /// Returns `None` unless this site has the invitations behind the batch's current root.
    pub(super) async fn load(
        db: &Database,
        group: &Group,
        batch: &Batch,
    ) -> Result<Option<Self>, sqlx::Error> {
        let Some(leaves) = Leaves::unchecked(db, group, batch).await? else {
            return Ok(None);
        };
        let invitees = Invitee::of_list(db, group.address(), &batch.spec.list.to_hex()).await?;
        let invitations = leaves.invitations(&invitees);
        let tree = Tree::new(&invitations);
        Ok(Some(Self { invitations, tree }).filter(|proofs| proofs.lead_to(&batch.root)))
    }

    pub(super) fn lead_to(&self, root: &HexBinary) -> bool {
        self.tree.root() == *root
    }

    /// Returns the invitation at a place, and its proof.
    pub(super) fn of_place(&self, place: u32) -> Option<(Invitation, Vec<HexBinary>)> {
        let found = self
            .invitations
            .binary_search_by_key(&place, |invitation| invitation.index);
        let position = found.ok()?;
        let invitation = self.invitations.get(position)?.clone();
        Some((invitation, self.tree.proof(position)))
    }
}
