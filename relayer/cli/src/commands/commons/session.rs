//! A signed-in session with a commons server, and the subcommands that every kind of record shares.

use std::time::Duration;

use chrono::{DateTime, Utc};
use clap::{Args, Subcommand};
use folkmoot_client::Client;
use folkmoot_commons::wire::{
    Accepted, AggregateQuery, EventQuery, GovernanceEvent, Grant, NewProposal, Request, Signature,
};
use folkmoot_commons::{Aggregate, Complaint, Fact, Kind, Nothing, Rule, Status, Uuid};
use serde_json::json;

use super::reports::{AcceptedReport, Message, RecordReport};
use crate::args::SignerArgs;
use crate::signing::text_signer::TextSigner;
use crate::{CliError, Output, display, relayer_api};

const COMMONS_ARE_OFF: &str = "this server offers shared resources only in its web app, if at all; its host can turn on their commands with `folkmoot serve --commons GROUP`";

#[derive(Debug, Args)]
pub(super) struct ServerArgs {
    /// The URL of your cooperative's server
    #[arg(
        long,
        env = "FOLKMOOT_RELAYER",
        value_name = "URL",
        default_value = "http://127.0.0.1:8080",
        hide_env_values = true
    )]
    relayer: String,
    /// The cooperative to act for, if you belong to several [default: the one that registered first]
    #[arg(long = "as", value_name = "DOMAIN")]
    acting_for: Option<String>,
    /// Makes retries safe: a command that is repeated with the same key takes effect only once
    #[arg(long, value_name = "TEXT")]
    idempotency_key: Option<String>,
    #[arg(long, env = "FOLKMOOT_PREFIX", default_value = "wasm", hide = true)]
    prefix: String,
    #[command(flatten)]
    signer: SignerArgs,
}

pub(super) struct CommonsSession<'o> {
    pub client: Client,
    pub output: &'o mut Output,
    pub origin: String,
    pub key: String,
    /// The cooperative that `--as` named.
    acting_for: Option<Uuid>,
    wallet: TextSigner,
}

impl ServerArgs {
    pub async fn sign_in(self, output: &mut Output) -> Result<CommonsSession<'_>, CliError> {
        relayer_api::check_address(&self.relayer)?;
        let wallet = TextSigner::load(&self.signer, &self.prefix)?;
        let http = folkmoot_chain::http(Duration::from_secs(60))
            .map_err(|error| CliError::other("can't create the HTTP client", error))?;
        let key = self
            .idempotency_key
            .unwrap_or_else(|| Uuid::new_v4().to_string());
        let mut session = CommonsSession {
            client: Client::new(http, &self.relayer),
            output,
            origin: self.relayer,
            key,
            acting_for: None,
            wallet,
        };
        let token = session.sign_in(None, None).await?;
        session.client = session.client.with_token(&token);
        // Looking up a domain requires a token, so `--as` needs a second sign-in.
        if let Some(named) = self.acting_for {
            session.acting_for = Some(session.cooperative(Some(&named)).await?);
            let token = session.sign_in(session.acting_for, None).await?;
            session.client = session.client.with_token(&token);
        }
        Ok(session)
    }
}

/// The commands that every kind of record has. The help replaces `exchange` in their examples.
#[derive(Debug, Subcommand)]
pub enum CommonCommand {
    /// List the records
    #[command(after_help = "Example:\n  folkmoot exchange list")]
    List {
        /// Only records with this status
        #[arg(long)]
        status: Option<Status>,
    },
    /// Show a record with its audit trail
    #[command(after_help = "Example:\n  folkmoot exchange show ID")]
    Show(RecordId),
    /// Open a proposal in your group to approve a record or pay for it
    #[command(after_help = "Example:\n  folkmoot exchange put-to-vote ID")]
    PutToVote(RecordId),
    /// Withdraw an offer, request or proposal that isn't binding yet
    #[command(after_help = "Example:\n  folkmoot exchange withdraw ID")]
    Withdraw(RecordId),
    /// Raise a dispute, which pauses the record until every cooperative involved has decided
    #[command(
        after_help = "Example:\n  folkmoot exchange dispute ID \"This is not what we agreed\""
    )]
    Dispute {
        /// The record's ID
        id: Uuid,
        /// The reason for the dispute
        reason: String,
    },
}

/// One aggregate.
#[derive(Debug, Args)]
pub struct RecordId {
    /// The record's ID
    pub id: Uuid,
}

impl CommonsSession<'_> {
    /// Signs the server's challenge, and returns an access token.
    pub async fn sign_in(
        &self,
        cooperative: Option<Uuid>,
        bind: Option<String>,
    ) -> Result<String, CliError> {
        let challenge = self.client.challenge(&self.wallet.address()?).await;
        let text = challenge.map_err(|error| match error.rule {
            Rule::Unknown => Rule::Unknown.because(COMMONS_ARE_OFF),
            _ => error,
        })?;
        let grant = Grant::Wallet {
            signature: json!(self.wallet.sign(&text).await?.signature),
            text,
            cooperative,
            bind,
        };
        Ok(self.client.token(&grant).await?.access_token)
    }

    pub async fn submit(self, request: impl Into<Request>) -> Result<(), CliError> {
        let accepted = self.client.submit(&self.key, request).await;
        self.report(accepted).await
    }

    /// Records a step that needs no data.
    pub async fn step(
        self,
        RecordId { id }: RecordId,
        fact: fn(Nothing) -> Fact,
    ) -> Result<(), CliError> {
        self.submit(Request::about(id, fact(Nothing {}))).await
    }

    pub async fn report(
        mut self,
        answer: Result<Accepted, folkmoot_commons::Refusal>,
    ) -> Result<(), CliError> {
        match answer {
            Err(refusal) if refusal.rule == Rule::Unavailable => Err(CliError::Failed(format!(
                "{refusal} (--idempotency-key {})",
                self.key
            ))),
            Err(refusal) => Err(refusal.into()),
            Ok(accepted) => {
                let record = self.client.aggregate(accepted.aggregate_id).await;
                let kind = record.as_ref().ok().map(Aggregate::kind);
                self.output.print(&AcceptedReport {
                    accepted: &accepted,
                    kind,
                    acting_for: self.acting_for,
                })?;
                // The command has succeeded, even if the record can't be shown.
                match record {
                    Ok(now) if !self.output.is_json() => self.show(&[now], false).await.or(Ok(())),
                    _ => Ok(()),
                }
            }
        }
    }

    pub async fn all(
        &self,
        kind: Kind,
        status: Option<Status>,
    ) -> Result<Vec<Aggregate>, CliError> {
        let (mut all, mut query) = (
            Vec::new(),
            AggregateQuery {
                kind,
                status,
                after: None,
                limit: Some(u32::MAX),
            },
        );
        loop {
            let page = self.client.aggregates(&query).await?;
            all.extend(page.items);
            query.after = page.next;
            if query.after.is_none() {
                return Ok(all);
            }
        }
    }

    /// Finds a cooperative by its domain or ID. Defaults to the caller's own.
    pub async fn cooperative(&self, named: Option<&str>) -> Result<Uuid, CliError> {
        let Some(named) = named else {
            return Ok(self.client.me().await?.acting()?.cooperative);
        };
        let is_it = |one: &Aggregate| {
            one.head.id.to_string() == named
                || one
                    .cooperative()
                    .is_some_and(|one| one.registration.domain == named)
        };
        let found = self
            .all(Kind::Cooperative, Some(Status::Active))
            .await?
            .into_iter()
            .find(is_it);
        found.map(|one| one.head.id).ok_or_else(|| {
            CliError::refused(format!(
                "no cooperative has the domain or id {named}: `folkmoot coop list` shows them"
            ))
        })
    }

    pub async fn show(&mut self, all: &[Aggregate], is_whole: bool) -> Result<(), CliError> {
        let cooperatives = self.all(Kind::Cooperative, None).await?;
        let disputes = if all.iter().any(|one| one.kind().is_dealing()) {
            self.all(Kind::Dispute, None).await?
        } else {
            Vec::new()
        };
        if all.is_empty() && !self.output.is_json() {
            self.output.line("There are none.")?;
        }
        // They cost a request for each record. A list in JSON doesn't say who has yet to decide, so it needs none.
        let needs_decisions = is_whole || !self.output.is_json();
        for one in all {
            let decisions = if needs_decisions && one.head.motion.is_some() {
                self.client
                    .aggregate_with_decisions(one.head.id)
                    .await?
                    .decisions
            } else {
                Vec::new()
            };
            self.output.print(&RecordReport {
                one,
                decisions: &decisions,
                cooperatives: &cooperatives,
                disputes: &disputes,
                is_whole,
            })?;
        }
        Ok(())
    }

    pub async fn events(self, mut query: EventQuery) -> Result<(), CliError> {
        loop {
            query.after = if GovernanceEvent::is_selected_by(query.event_type.as_deref()) {
                let page = self.client.governance_events(&query).await?;
                page.items
                    .iter()
                    .try_for_each(|one| self.output.print(one))?;
                page.next
            } else {
                let page = self.client.events(&query).await?;
                page.items
                    .iter()
                    .try_for_each(|one| self.output.print(one))?;
                page.next
            };
            if query.after.is_none() {
                return Ok(());
            }
        }
    }

    pub async fn run_common(mut self, kind: Kind, command: CommonCommand) -> Result<(), CliError> {
        match command {
            CommonCommand::List { status } => {
                let all = self.all(kind, status).await?;
                if all.is_empty() && kind == Kind::Member && !self.output.is_json() {
                    return self.output.line(
                        "Nobody has a profile yet. Members add theirs with `folkmoot coop enrol`.",
                    );
                }
                self.show(&all, false).await
            }
            CommonCommand::Show(RecordId { id }) => {
                self.show(&[self.client.aggregate(id).await?], true).await?;
                // Someone who only votes on a registration isn't allowed to read the log yet.
                if self.client.me().await?.is_among(true, &[]) {
                    self.events(EventQuery {
                        aggregate_id: Some(id),
                        ..EventQuery::default()
                    })
                    .await
                } else {
                    Ok(())
                }
            }
            CommonCommand::PutToVote(RecordId { id }) => self.put_to_vote(id).await,
            CommonCommand::Withdraw(which) => self.withdraw(kind, which).await,
            CommonCommand::Dispute { id, reason } => {
                self.submit(Fact::DisputeRaised(Complaint {
                    about: id,
                    reason,
                    ..Complaint::default()
                }))
                .await
            }
        }
    }

    /// Withdrawal is permanent, so this rejects the ID of another kind of record. Disputes are allowed, because they
    /// have no commands of their own.
    async fn withdraw(self, kind: Kind, which: RecordId) -> Result<(), CliError> {
        let found = self.client.aggregate(which.id).await?;
        if ![kind, Kind::Dispute].contains(&found.kind()) {
            return Err(CliError::refused(format!(
                "{} is the {} {:?}: expected a record of type {kind}",
                which.id,
                found.kind(),
                found.head.title
            )));
        }
        self.step(which, Fact::Withdrawn).await
    }

    async fn put_to_vote(self, id: Uuid) -> Result<(), CliError> {
        let mut new = NewProposal {
            aggregate_id: Some(id),
            title: None,
            description: None,
            signed: None,
        };
        let signing = self.client.propose(&new).await?;
        // The user doesn't see the text, so don't let the server get a ballot or another order signed this way.
        if !signing
            .text
            .starts_with("Folkmoot order\nDo: open a proposal\n")
        {
            return Err(CliError::refused(format!(
                "{} asked you to sign something other than opening a proposal",
                self.origin
            )));
        }
        new.signed = Some(Signature {
            signature: json!(self.wallet.sign(&signing.text).await?.signature),
            expires: signing.expires,
        });
        let receipt = self.client.propose(&new).await?.receipt;
        self.output.print(&Message(
            json!({ "receipt": receipt }),
            "The proposal is on its way to your group: `folkmoot inbox` shows it.".to_owned(),
        ))
    }
}

/// Parses an RFC 3339 time, or a time in the local zone.
pub(super) fn time(text: &str) -> Result<DateTime<Utc>, &'static str> {
    if display::locale().is_skipped_time(text) {
        return Err(
            "this time doesn't exist in your time zone, because the clocks go forward then; choose a time before or after the change",
        );
    }
    let local = || DateTime::from_timestamp(display::locale().read_date(text)?.cast_signed(), 0);
    text.parse()
        .ok()
        .or_else(local)
        .ok_or("expected a time such as 2027-01-04T09:00")
}
