//! Answers the partner's requests.

use std::time::Duration;

use folkmoot_protocol::intake::{Code, Problem};
use folkmoot_protocol::links::proxy::msg::ProxyMsg;
use folkmoot_protocol::links::proxy::statement::revocation_text;
use folkmoot_protocol::links::{Envelope, LinkError, Revocation, SyncMessage};

use super::error::{REPLAYED, for_partner, local, one_line, refusal};
use super::keys::count_signers;
use super::link::{LINK_FEES, Link};
use super::outbox::has_cargo;

/// How long a request is held. Reverse proxies and the server's own timeout allow 30 seconds or more.
const HOLD: Duration = Duration::from_secs(20);
/// The greatest integer that every JSON reader keeps exact.
pub(super) const MAX_SEQUENCE: u64 = (1 << 53) - 1;

impl Link {
    pub(super) async fn answer(&self, body: &[u8]) -> Result<Envelope, Problem> {
        let (envelope, request) = Envelope::parse(body).map_err(Problem::malformed)?;
        if request.reply_to.is_some() || request.sequence > MAX_SEQUENCE {
            return Err(Problem::malformed(format!(
                "a request has no reply_to, and a sequence of at most {MAX_SEQUENCE}"
            )));
        }
        let failed = |error: LinkError| for_partner(&error);
        self.check_ready().map_err(failed)?;
        self.shared.sites.check(&request.url).map_err(failed)?;
        self.authenticate(&envelope, &request).await?;
        self.admit_request(request.sequence).await?;
        let mut response = self.respond(request).await.map_err(failed)?;
        response.reply_to = Some(envelope.hash());
        response.wait = !self.with(|state| state.reaches_partner);
        self.seal(&response).await.map_err(failed)
    }

    async fn admit_request(&self, sequence: u64) -> Result<(), Problem> {
        let admitted = self.shared.store.admit(&self.own().proxy, sequence).await;
        if let Err(latest) = admitted.map_err(|error| for_partner(&local(error)))? {
            let detail = format!(
                "the request was replayed or overtaken: its sequence must be above {latest}, not {sequence}"
            );
            return Err(refusal(REPLAYED, 409, detail).with("sequence", latest));
        }
        self.requests.take(&(), 1).map_err(too_many)
    }

    /// Holds a request that allows it, until there is news. That lets a site reach a partner that it can't connect to.
    async fn respond(&self, request: SyncMessage) -> Result<SyncMessage, LinkError> {
        let may_hold = request.wait;
        if may_hold {
            let now = self.now();
            self.with(|state| state.polled_at = (!state.reaches_partner).then_some(now));
            self.next_poll.send_replace(());
        }
        let mut next_poll = self.next_poll.subscribe();
        let mut changed = self.changed.subscribe();
        let is_refusing = request.refusal.is_some();
        let remark = self.apply_message(request).await?;
        let mut response = self.compose().await?;
        response.refusal = response.refusal.or(remark);
        if !may_hold {
            return Ok(response);
        }

        let first_refusal = response.refusal.clone();
        let stop = self.shared.engine.stop_token();
        let mut timeout = Box::pin(tokio::time::sleep(HOLD));
        loop {
            // Statements that the partner has just refused would only be refused again.
            let is_news = response.attachments.is_some()
                || (has_cargo(&response) && !is_refusing)
                || response.refusal != first_refusal;
            if is_news || self.with(|state| state.reaches_partner) {
                return Ok(response);
            }
            tokio::select! {
                _ = changed.changed() => response = self.compose().await?,
                _ = next_poll.changed() => return Ok(response),
                () = &mut timeout => return self.compose().await,
                () = stop.cancelled() => return Ok(response),
            }
        }
    }

    /// Ends the link if keys that the partner has lately replaced ask for it. The proxy checks the signatures.
    pub(super) async fn answer_revocation(&self, body: &[u8]) -> Result<(), Problem> {
        let Revocation { signatures } = serde_json::from_slice(body)
            .map_err(|error| Problem::malformed(one_line(&error.to_string())))?;
        self.check_ready().map_err(|error| for_partner(&error))?;
        let partner = self.partner();
        let text = revocation_text(&self.id, &partner.proxy);
        let retired = self.with(|state| state.retired_accounts.clone());
        let signers = retired.into_iter().flatten().find(|accounts| {
            count_signers(accounts, &text, &signatures)
                .is_ok_and(|count| count >= usize::from(partner.threshold))
        });
        let key = signers.unwrap_or_default().join(",");
        self.strangers.take(&key, 1).map_err(too_many)?;
        let messages = [ProxyMsg::Revoke { signatures }];
        let written = self.tell_proxy(&messages, LINK_FEES).await;
        let written = written.map_err(|error| for_partner(&error))?;
        written.map_err(|error| match error.refusal() {
            Some(refusal) => Problem::new(Code::Refused, one_line(&refusal.log)),
            None => for_partner(&local(&error)),
        })
    }
}

fn too_many(wait: Duration) -> Problem {
    Problem::new(Code::TooManyRequests, "this link has had too many requests").after(wait)
}
