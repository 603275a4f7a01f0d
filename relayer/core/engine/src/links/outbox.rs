//! Writes the next message for the partner, and signs statements.

use cosmwasm_std::HexBinary;
use folkmoot_chain::Node;
use folkmoot_protocol::links::proxy::limits::MAX_PAGE;
use folkmoot_protocol::links::{
    AttachmentPage, Checkpoint, Envelope, Head, LinkError, MAX_STATEMENT_BYTES, RELEASE, Sent,
    SignedStatement, SyncMessage, VERSION,
};
use tracing::warn;

use super::error::local;
use super::keys;
use super::link::Link;

/// The most keys that sign one request or response.
const MAX_SIGNERS: usize = 16;

/// Where the partner's copy of this site's statements ends.
enum Resume {
    After(u64),
    /// The partner has statements that this site has lost, so the last common one must be searched for, up to this number.
    Unknown {
        at_most: u64,
    },
}

/// Whether a message has anything besides the sender's position.
pub(super) fn has_cargo(message: &SyncMessage) -> bool {
    !message.statements.is_empty() || !message.probes.is_empty() || message.attachments.is_some()
}

pub(super) fn without_cargo(message: SyncMessage) -> SyncMessage {
    SyncMessage {
        statements: Vec::new(),
        probes: Vec::new(),
        attachments: None,
        ..message
    }
}

impl Link {
    /// Writes a message with this site's position, and with what the partner lacked according to its latest message.
    pub(super) async fn compose(&self) -> Result<SyncMessage, LinkError> {
        self.check_ready()?;
        self.read_changes().await?;
        let (position, reply, partner) = self.with(|state| {
            let position = state.position.clone();
            (position, state.reply.clone(), state.partner.clone())
        });
        let mut message = SyncMessage {
            version: VERSION,
            to: self.partner().proxy.clone(),
            url: self.shared.own_url.clone(),
            sent: position.sent,
            accepted: position.accepted,
            halted: position.halted,
            refusal: reply.refusal,
            held: reply.held,
            missing: reply.missing,
            release: Some(RELEASE.to_owned()),
            ..SyncMessage::default()
        };
        self.add_cursor(&mut message).await;
        if let Some(partner) = partner {
            self.add_statements(&mut message, &partner).await?;
            message.attachments = self.next_attachments(&partner).await;
        }
        Ok(message)
    }

    /// Dates and signs a message. Every key that the partner may know signs it, because a rotation may be under way.
    pub(super) async fn seal(&self, message: &SyncMessage) -> Result<Envelope, LinkError> {
        let dated = SyncMessage {
            time: self.now(),
            ..message.clone()
        };
        let mut envelope = Envelope {
            message: serde_json::to_string(&dated).map_err(local)?,
            signatures: Vec::new(),
        };
        let text = envelope.signed_text(&self.id, &self.own().proxy);
        let accounts = &self.context().accounts;
        envelope.signatures = keys::sign(accounts, &self.signers(), MAX_SIGNERS, &text).await?;
        if envelope.signatures.is_empty() {
            return Err(LinkError::NoAccount {
                group: self.own().group.clone(),
            });
        }
        Ok(envelope)
    }

    /// Returns the accounts that sign for the group now, or may have done so.
    pub(super) fn signers(&self) -> Vec<String> {
        let accounts = &self.context().accounts;
        let current = accounts.own(&self.own().group);
        let mut signers: Vec<String> = current.iter().map(|own| own.address().into()).collect();
        let former = accounts.former().iter();
        let former = former.filter_map(|key| key.address(accounts.prefix()).ok());
        for account in self.own().accounts.iter().cloned().chain(former) {
            if !signers.contains(&account) {
                signers.push(account);
            }
        }
        signers
    }

    async fn add_statements(
        &self,
        message: &mut SyncMessage,
        partner: &SyncMessage,
    ) -> Result<(), LinkError> {
        let sent = message.sent.clone();
        let accepted = &partner.accepted;
        let is_in_step = accepted.hash == sent.hash
            || accepted.number == 0
            || self.has(accepted.number, accepted.hash.as_ref()).await?;
        let has_two_histories = (!is_in_step || partner.halted) && accepted.epoch >= sent.epoch;
        self.with(|state| {
            state.faults.has_two_histories = has_two_histories;
            state.faults.missing_keys = None;
        });
        let resume = if is_in_step {
            Resume::After(accepted.number.min(sent.number))
        } else {
            self.read_probe_results(&sent, partner).await?
        };
        match resume {
            Resume::After(number) => {
                self.set_delivered(number).await?;
                // A halted partner refuses everything until the next epoch.
                if !(partner.halted && has_two_histories) {
                    message.statements = self.statements_after(number, &sent, partner).await?;
                }
            }
            Resume::Unknown { at_most } => {
                let first = at_most.saturating_sub(u64::from(MAX_PAGE) - 1);
                let page = self.proxy().statements(first, at_most).await;
                message.probes = page.map_err(local)?.iter().map(checkpoint).collect();
            }
        }
        Ok(())
    }

    /// Whether this site's statement with this number has this hash.
    async fn has(&self, number: u64, hash: Option<&HexBinary>) -> Result<bool, LinkError> {
        let sent = self.proxy().statement(number).await.map_err(local)?;
        Ok(sent.is_some_and(|sent| Some(&sent.hash()) == hash))
    }

    /// Searches backwards from the newest statement, one page of probes at a time.
    async fn read_probe_results(
        &self,
        sent: &Head,
        partner: &SyncMessage,
    ) -> Result<Resume, LinkError> {
        let held = partner.held.as_ref();
        if sent.number == 0 || held.map(|held| &held.hash) == sent.hash.as_ref() {
            return Ok(Resume::After(sent.number));
        }
        let mut at_most = sent.number;
        if let Some(missing) = &partner.missing
            && self.has(missing.number, Some(&missing.hash)).await?
        {
            let before = missing.number.saturating_sub(1);
            if before == held.map_or(0, |held| held.number) {
                return Ok(Resume::After(before));
            }
            at_most = missing.number;
        }
        Ok(Resume::Unknown { at_most })
    }

    async fn statements_after(
        &self,
        number: u64,
        sent: &Head,
        partner: &SyncMessage,
    ) -> Result<Vec<SignedStatement>, LinkError> {
        let first = number.saturating_add(1);
        let page = self.proxy().statements(first, sent.number).await;
        let mut head = partner.accepted.clone();
        let mut is_halted = partner.halted;
        let mut bytes = 0;
        let mut statements = Vec::new();
        for next in page.map_err(local)? {
            bytes += next.statement.len();
            if bytes > MAX_STATEMENT_BYTES {
                break;
            }
            // Only a later epoch may leave the history that the partner has accepted.
            let continues = !is_halted && next.parse().map_err(local)?.previous == head.hash;
            let lowest_epoch = head.epoch.saturating_add(u64::from(!continues));
            let signed = self.signed(&next, lowest_epoch.min(sent.epoch), sent.epoch);
            let Some(signed) = signed.await? else {
                self.with(|state| state.faults.missing_keys = Some(next.signers));
                break;
            };
            is_halted = false;
            head = Head {
                epoch: signed.epoch,
                number: next.number,
                hash: Some(next.hash()),
            };
            statements.push(signed);
        }
        Ok(statements)
    }

    /// Returns the kept signatures if they are from `lowest_epoch` or later, and otherwise signs in `epoch`. Returns `None`
    /// if the keys are missing.
    pub(super) async fn signed(
        &self,
        sent: &Sent,
        lowest_epoch: u64,
        epoch: u64,
    ) -> Result<Option<SignedStatement>, LinkError> {
        let _signing = self.signing.lock().await;
        let store = &self.shared.store;
        let proxy = &self.own().proxy;
        let kept = store.signed(proxy, sent.number).await.map_err(local)?;
        let kept =
            kept.and_then(|json| serde_json::from_slice::<SignedStatement>(json.as_bytes()).ok());
        let is_usable = |kept: &SignedStatement| {
            kept.statement == sent.statement && (lowest_epoch..=epoch).contains(&kept.epoch)
        };
        if let Some(kept) = kept.filter(is_usable) {
            return Ok(Some(kept));
        }
        let mut signed = SignedStatement {
            statement: sent.statement.clone(),
            epoch,
            block_hash: self.block_hash(sent).await?,
            signatures: Vec::new(),
        };
        let text = signed.signed_text(&self.id, proxy);
        let threshold = usize::from(self.own().threshold);
        let accounts = &self.context().accounts;
        signed.signatures = keys::sign(accounts, &sent.signers, threshold, &text).await?;
        if signed.signatures.len() < threshold {
            return Ok(None);
        }
        let json = serde_json::to_string(&signed).map_err(local)?;
        let keeping = store.keep_signed(proxy, sent.number, &json);
        keeping.await.map_err(local)?;
        Ok(Some(signed))
    }

    /// A node shows a block only once it is final and on disk, so no crash can undo what is signed with its hash.
    async fn block_hash(&self, sent: &Sent) -> Result<HexBinary, LinkError> {
        let client = &self.context().client;
        let height = sent.parse().map_err(local)?.height;
        let hash = match client.wait_for_block(height).await {
            Ok(Some(block)) => block.hash,
            Ok(None) => return Err(local(format!("the node doesn't have block {height} yet"))),
            Err(error) if error.is_retry() => return Err(local(error)),
            // The block was pruned, or is from before the site moved. Later blocks have the statement in their state.
            Err(_) => client.status().await.map_err(local)?.hash,
        };
        HexBinary::from_hex(&hash).map_err(local)
    }

    async fn add_cursor(&self, message: &mut SyncMessage) {
        let Some(attachments) = self.shared.attachments() else {
            return;
        };
        match attachments.cursor(&self.status()).await {
            Ok(cursor) => {
                let now = self.now();
                message.cursor = cursor;
                message.takes_attachments = self.with(|state| state.attachment_bytes.left(now) > 0);
            }
            Err(error) => warn!(link = self.own().proxy, %error, "can't read the link's cursor"),
        }
        match attachments.backlog(&self.status()).await {
            Ok(backlog) => self.with(|state| state.backlog = backlog),
            Err(error) => warn!(link = self.own().proxy, %error, "can't read the link's backlog"),
        }
        message.backlog = self.with(|state| state.backlog);
    }

    async fn next_attachments(&self, partner: &SyncMessage) -> Option<AttachmentPage> {
        let attachments = self.shared.attachments();
        let attachments = attachments.filter(|_| partner.takes_attachments)?;
        let status = self.status();
        let page = attachments.outgoing(&status, partner.cursor.as_deref());
        let checked = page.await.and_then(|page| {
            page.iter().try_for_each(AttachmentPage::check_limits)?;
            Ok(page)
        });
        if let Err(error) = &checked {
            warn!(link = self.own().proxy, %error, "can't send attachments");
        }
        self.with(|state| state.faults.sending_attachments = checked.as_ref().err().cloned());
        checked.ok().flatten()
    }
}

fn checkpoint(sent: &Sent) -> Checkpoint {
    Checkpoint {
        number: sent.number,
        hash: sent.hash(),
    }
}
