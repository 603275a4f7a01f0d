//! The links as the services see them.

use async_trait::async_trait;
use cosmwasm_std::HexBinary;
use folkmoot_protocol::links::{
    FederationPolicy, LinkError, LinkStatus, Links, Party, Progress, Signature, SignedStatement,
    Subject, Terms,
};
use folkmoot_rules::ProposalId;
use serde_json::Value;

use super::error::local;
use super::keys;
use super::sites::{ALL_SITES, site_name};
use super::transport::Transport;

#[async_trait]
impl Links for Transport {
    fn proxy_checksum(&self) -> HexBinary {
        self.code.checksum.0.to_vec().into()
    }

    async fn party(&self, group: &str, name: &str, salt: &[u8]) -> Result<Party, LinkError> {
        self.code.party(&self.shared, group, name, salt).await
    }

    async fn create(&self, terms: &Terms, salt: &[u8]) -> Result<LinkStatus, LinkError> {
        let context = self.shared.context();
        let own = self.code.own_party(context, terms, salt)?;
        let partner = if own.proxy == terms.upper.proxy {
            &terms.lower
        } else {
            &terms.upper
        };
        self.shared.sites.check(&partner.url)?;
        let view = self.code.create(context, terms, own, salt).await?;
        let link = self.serve(view, self.shared.restored_at()).await?;
        Ok(link.status())
    }

    fn statuses(&self) -> Vec<LinkStatus> {
        self.all().iter().map(|link| link.status()).collect()
    }

    fn status(&self, proxy: &str) -> Option<LinkStatus> {
        Some(self.link(proxy).ok()?.status())
    }

    async fn progress(&self, proxy: &str, subject: Subject) -> Result<Option<Progress>, LinkError> {
        let link = self.link(proxy)?;
        let Some(sent) = link.proxy().progress(subject).await.map_err(local)? else {
            return Ok(None);
        };
        Ok(Some(Progress {
            statement: sent.hash(),
            stored_at: sent.parse().map_err(local)?.time,
            answer: sent.answer,
        }))
    }

    async fn signed(&self, proxy: &str, number: u64) -> Result<Option<SignedStatement>, LinkError> {
        let link = self.link(proxy)?;
        if link.needs_epoch() {
            return Err(local(
                "the link is waiting for its new epoch after a restore",
            ));
        }
        let Some(sent) = link.proxy().statement(number).await.map_err(local)? else {
            return Ok(None);
        };
        let epoch = link.proxy().position().await.map_err(local)?.sent.epoch;
        let signed = link.signed(&sent, 0, epoch).await?;
        let group = link.own().group.clone();
        signed.map(Some).ok_or(LinkError::NoAccount { group })
    }

    fn wake(&self, proxy: &str) {
        if let Ok(link) = self.link(proxy) {
            link.wake();
            // The change may be what the partner's page was waiting for.
            if link.with(|state| state.has_unstored_page) {
                link.call_due.notify_one();
            }
        }
    }

    async fn sync_now(&self, proxy: &str) -> Result<LinkStatus, LinkError> {
        let link = self.link(proxy)?;
        let upkeep = link.run_upkeep().await;
        link.converse().await?;
        upkeep.map(|()| link.status())
    }

    async fn report_turnout(
        &self,
        proxy: &str,
        question: HexBinary,
        mirror: ProposalId,
    ) -> Result<(), LinkError> {
        self.link(proxy)?.report_turnout(question, mirror).await
    }

    async fn start_epoch(&self, proxy: &str) -> Result<LinkStatus, LinkError> {
        let link = self.link(proxy)?;
        let _upkeep = link.upkeep.lock().await;
        link.start_epoch().await?;
        Ok(link.status())
    }

    async fn revoke(&self, proxy: &str) -> Result<(), LinkError> {
        self.link(proxy)?.revoke().await
    }

    fn policy(&self) -> FederationPolicy {
        self.shared.sites.policy()
    }

    async fn set_enabled(&self, enabled: bool) -> Result<(), LinkError> {
        if enabled && !self.shared.sites.configured.enabled {
            return Err(LinkError::SwitchedOff);
        }
        let stored = self.shared.store.set_blocked(ALL_SITES, !enabled).await;
        stored.map_err(local)?;
        self.reload_sites().await
    }

    async fn set_blocked(&self, site: &str, blocked: bool) -> Result<(), LinkError> {
        let site = site_name(site)?;
        if !blocked && self.shared.sites.configured.blocked.contains(&site) {
            return Err(LinkError::Blocked { site });
        }
        let stored = self.shared.store.set_blocked(&site, blocked).await;
        stored.map_err(local)?;
        self.reload_sites().await
    }

    fn check_site(&self, url: &str) -> Result<(), LinkError> {
        self.shared.check_site(url)
    }

    async fn request(
        &self,
        url: &str,
        path: &str,
        body: Option<Value>,
    ) -> Result<Value, LinkError> {
        let body = body.map(|body| body.to_string().into_bytes());
        let response = self.shared.request(url, path, body).await?;
        serde_json::from_slice(&response).map_err(|_| LinkError::Unreachable {
            site: url.to_owned(),
            reason: "its response isn't JSON".to_owned(),
        })
    }

    async fn sign(&self, group: &str, text: &str) -> Result<Signature, LinkError> {
        let context = self.shared.context();
        let no_account = || LinkError::NoAccount {
            group: group.to_owned(),
        };
        let writer = context.any_writer(group).map_err(|_| no_account())?;
        let signers = [writer.address().to_owned()];
        let mut signatures = keys::sign(&context.accounts, &signers, 1, text).await?;
        signatures.pop().ok_or_else(no_account)
    }
}
