//! Lists a site's groups with their storage, and hands over or deletes a group's data.

use std::collections::{BTreeMap, BTreeSet};

use folkmoot_detail::detail;
use folkmoot_journal::Group;
use folkmoot_words::Words;
use serde::Serialize;

use crate::base::admin::Admin;
use crate::base::caches::Caches;
use crate::base::context::{Caller, Context};
use crate::base::error::Error;
use crate::base::file_store::quota::{self, MAX_QUOTA_MEGABYTES, MEGABYTE, Usage};
use crate::base::off_chain::OffChain;
use crate::base::register::{Readable, add_texts};
use crate::overview::archive::{self, ArchiveDownload};
use crate::overview::personal_data::tokens;
use crate::sites::remote::{delete_link_data, retry_over_quota};

/// Both databases know a value's length in bytes without reading the value.
const STORAGE: &str = "SELECT grp, CAST(sum(bytes) AS BIGINT) FROM ( \
    SELECT grp, octet_length(body) AS bytes FROM private_texts \
    UNION ALL SELECT grp, octet_length(text) + octet_length(details) FROM posts \
    UNION ALL SELECT grp, bytes FROM file_usage \
    UNION ALL SELECT grp, octet_length(name) + octet_length(email) FROM invitees \
    UNION ALL SELECT grp, octet_length(leaves) FROM invitation_keys \
    UNION ALL SELECT grp, octet_length(lines) + octet_length(file) FROM bank_statements \
    ) AS stored GROUP BY grp";

/// Each takes the group's address. The row in `registers` stays, so that a private group never becomes public.
/// Posts and payments are emptied, because their number tells an older copy of the database from the current one.
const DELETIONS: &[&str] = &[
    // Triggers then delete the attachments, the answers to polls and the search terms.
    "UPDATE posts SET text = '', details = '', wallet = '' WHERE grp = $1",
    "DELETE FROM private_texts WHERE grp = $1",
    "DELETE FROM file_index WHERE grp = $1",
    "DELETE FROM invitees WHERE grp = $1",
    "DELETE FROM invitation_keys WHERE grp = $1",
    "DELETE FROM invitation_lists WHERE grp = $1",
    "DELETE FROM join_requests WHERE grp = $1",
    "DELETE FROM member_changes WHERE grp = $1",
    "DELETE FROM member_wishes WHERE grp = $1",
    "DELETE FROM member_change_mail WHERE grp = $1",
    "DELETE FROM bank_details WHERE grp = $1",
    "DELETE FROM endorsements WHERE grp = $1",
    "DELETE FROM bank_statements WHERE grp = $1",
    "DELETE FROM books_settings WHERE grp = $1",
    "UPDATE payments_made SET reference = '', \
     revision = (SELECT max(revision) + 1 FROM payments_made) \
     WHERE (grp = $1 AND receiver = '') OR (payee = $1 AND receiver != '')",
    "UPDATE account_lines SET kind = 'void', accounts = '', amount = 0, reason = '', item = NULL, rate_amount = NULL, \
     correction = NULL, concerns = NULL, packed_accounts = NULL, packed_event = NULL, \
     revision = (SELECT max(revision) + 1 FROM account_lines WHERE grp = $1) WHERE grp = $1",
    "DELETE FROM unreadable_rows WHERE grp = $1",
    "DELETE FROM api_tokens WHERE grp = $1",
    "DELETE FROM added_devices WHERE grp = $1",
    // Subscriptions that also cover another group stay.
    "DELETE FROM mailed WHERE wallet IN (SELECT wallet FROM subscriptions WHERE groups = $1)",
    "DELETE FROM mailed WHERE what = 'opt-out/' || $1 OR wallet = 'listed/' || $1",
    "DELETE FROM subscriptions WHERE groups = $1",
    "DELETE FROM calendars WHERE groups = $1",
    "UPDATE registers SET purpose = '', request_token = '' WHERE grp = $1",
];

#[derive(Debug, Clone, Copy, PartialEq, Eq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum GroupState {
    Active,
    Suspended,
    /// Listed in the setting `dropped_groups`.
    Dropped,
}

/// It has only what the chain shows to anybody, and the size of the rest.
#[derive(Debug, Serialize)]
pub struct HostedGroup {
    pub address: String,
    pub name: String,
    pub members: usize,
    /// The size of its names, texts and files. Its share of the chain isn't counted.
    pub bytes: u64,
    pub files: Usage,
    pub state: GroupState,
}

impl Admin<'_> {
    /// Returns all groups, by name.
    pub async fn groups(self) -> Result<Vec<HostedGroup>, Error> {
        let sizes: Vec<(String, i64)> =
            sqlx::query_as(STORAGE).fetch_all(self.db.readers()).await?;
        let sizes = BTreeMap::from_iter(sizes);
        let files = Usage::by_group(self.db.readers()).await?;
        let mut groups = Vec::new();
        for (address, group) in &self.chain.groups {
            groups.push(HostedGroup {
                address: address.clone(),
                name: group.name().to_owned(),
                members: group.state.seats.held_count(),
                bytes: sizes.get(address).map_or(0, |size| size.unsigned_abs()),
                files: files.get(address).copied().unwrap_or_default(),
                state: self.state_of(group),
            });
        }
        groups.sort_by_cached_key(|group| group.name.to_lowercase());
        Ok(groups)
    }

    /// Sets the room for a group's files. A quota below their size deletes nothing, and refuses new files.
    pub async fn set_quota(self, address: &str, megabytes: u64) -> Result<Usage, Error> {
        self.group(address)?;
        if !(1..=MAX_QUOTA_MEGABYTES).contains(&megabytes) {
            let detail = detail!("quota-out-of-range", limit = MAX_QUOTA_MEGABYTES, megabytes);
            return Err(Error::invalid("refused").because(detail));
        }
        let mut transaction = self.db.begin_write().await?;
        quota::set(transaction.connection(), address, megabytes * MEGABYTE).await?;
        retry_over_quota(transaction.connection()).await?;
        transaction.commit().await?;
        Ok(Usage::of(self.db.readers(), address).await?)
    }

    fn state_of(self, group: &Group) -> GroupState {
        let restrictions = &self.registers.restrictions;
        if restrictions.is_dropped(group.address()) {
            GroupState::Dropped
        } else if restrictions.is_suspended(group.address()) {
            GroupState::Suspended
        } else {
            GroupState::Active
        }
    }

    /// Permanently deletes everything of a suspended group that isn't on the chain, also what other sites have sent it.
    pub async fn delete_data(self, address: &str) -> Result<(), Error> {
        let group = self.group(address)?;
        if self.state_of(group) == GroupState::Active {
            return Err(Error::conflict("group-not-suspended"));
        }
        let short_lived = tokens::of_group(self.db, address).await?;
        let mut transaction = self.db.begin_write().await?;
        let db = transaction.connection();
        let mut owners = BTreeSet::from([address.to_owned()]);
        for proxy in group.proxies() {
            owners.extend(delete_link_data(db, proxy).await?);
        }
        for owner in &owners {
            for statement in DELETIONS {
                let delete = sqlx::query(*statement).bind(owner.as_str());
                delete.execute(&mut *db).await?;
            }
            // Raises the register's version, so that cached copies are dropped.
            add_texts(db, owner, &[], self.chain.now.at).await?;
        }
        tokens::erase(db, &short_lived).await?;
        transaction.commit().await?;
        self.db.scrub().await;
        self.refresh().await
    }

    /// Returns the archive that the group's secretary could download. Only a command may call this: the host's passkey
    /// must open no private text.
    pub async fn archive(self, address: &str, chain_id: &str) -> Result<ArchiveDownload, Error> {
        let group = self.group(address)?;
        // Publishes the texts that were signed just before the site stopped.
        self.registers
            .load_settled(self.db, self.chain, address)
            .await?;
        let cx = Context {
            mail_hints: &crate::base::notices::mail_hints::MailHints::default(),
            off_chain: &OffChain::default(),
            db: self.db,
            registers: self.registers,
            caches: &Caches::default(),
            links: None,
            shared_costs: None,
            chain: self.chain,
            model: self.chain,
            readable: &Readable::new(),
            words: &Words::default(),
            caller: Caller::Anonymous,
            prefix: "",
            clock: self.clock,
        };
        archive::export_whole(cx, group, chain_id).await
    }
}
