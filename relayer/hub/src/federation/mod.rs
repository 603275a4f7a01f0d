//! Servers among each other. Each aggregate has one writer: commands travel to it, and events travel back by its feed.

mod importing;
mod serving;

pub(crate) use importing::Stalls;

use folkmoot_commons::wire::Problem;
use folkmoot_commons::{Command, Event, Refusal, Rule, Seal, ensure};
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};

use crate::{Checkpoint, Hub};

/// Bytes of another server's answer.
const MAX_ANSWER: usize = 16 << 20;

/// One server asks another for what is new.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct FeedRequest {
    /// The origin of the server that is asked, which so can't show the request to a third.
    pub server: String,
    /// The last position that the asker has.
    pub after: u64,
    /// The asker's clock, unix seconds.
    pub at: u64,
    /// Of [`FeedRequest::statement`], by each group that the asker writes for.
    pub seals: Vec<Seal>,
}

impl FeedRequest {
    /// What is signed.
    pub fn statement(&self) -> String {
        format!("folkmoot feed {} {} {}", self.server, self.after, self.at)
    }
}

/// The next part of a log.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Feed {
    /// In order, without gaps.
    pub entries: Vec<FeedEntry>,
    /// Of the last of them.
    pub checkpoint: Checkpoint,
}

/// An event in a feed.
#[derive(Clone, Debug, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum FeedEntry {
    /// Its JSON, as it was hashed.
    Event(String),
    /// Only the sha-256 of that: it is none of the asker's business.
    Withheld(String),
}

/// Whether a URL is of this machine, where plain HTTP is good enough.
pub fn is_loopback(url: &str) -> bool {
    let is_own = |host: &str| {
        host == "localhost"
            || host
                .trim_matches(['[', ']'])
                .parse::<std::net::IpAddr>()
                .is_ok_and(|address| address.is_loopback())
    };
    reqwest::Url::parse(url).is_ok_and(|url| url.host_str().is_some_and(is_own))
}

impl Hub {
    /// Has their home server decide commands, and reads the events back.
    pub(crate) async fn forward(
        &self,
        server: &str,
        mut commands: Vec<Command>,
    ) -> Result<Vec<Event>, Refusal> {
        let now = self.now()?;
        for command in &mut commands {
            let group = self.group_of(command.actor.cooperative)?;
            let caveats = Some(self.read(|state| command.caveats(state, now)));
            let seal = self.seal(&group, &command.text_to_seal(caveats)).await?;
            command.seal = Some(Seal { caveats, ..seal });
        }
        let answer = self
            .call::<serde::de::IgnoredAny>(server, "commands", &commands)
            .await;
        if answer
            .as_ref()
            .is_err_and(|refusal| refusal.rule == Rule::Stale)
        {
            // whoever looks again is to see what has changed; else the next reading of the feed brings it
            drop(self.pull(server).await);
        }
        answer?;
        // its answer is only its word: what counts is what its feed says, once that is checked
        let unconfirmed = || {
            Rule::Unavailable.because(format!("{server} has taken it, but its feed does not show it yet; try again with the same key"))
        };
        self.pull(server).await.map_err(|_| unconfirmed())?;
        let ids: Vec<_> = commands.iter().map(|command| command.event_id).collect();
        let known = self.database.known(&ids).await?;
        ids.iter()
            .map(|id| {
                Ok(known
                    .iter()
                    .find(|entry| entry.id == id.to_string())
                    .ok_or_else(unconfirmed)?
                    .event()?)
            })
            .collect()
    }

    async fn call<T: DeserializeOwned>(
        &self,
        server: &str,
        what: &str,
        body: &impl Serialize,
    ) -> Result<T, Refusal> {
        let gone = |error: &dyn std::fmt::Display| {
            Rule::Unavailable.because(format!("the server {server} can't be reached just now ({error}); try again with the same key"))
        };
        // what a cooperative names as its server is not reached into this machine, unless this server is itself a trial
        let is_trial = is_loopback(&self.settings.origin)
            || self.settings.peers.iter().any(|peer| peer == server);
        ensure!(
            if is_loopback(server) {
                is_trial
            } else {
                server.starts_with("https://")
            },
            Invalid,
            "the server {server} is not reached by HTTPS on another machine"
        );
        let mut answer = self
            .http
            .post(format!("{server}/api/v1/federation/{what}"))
            .json(body)
            .send()
            .await
            .map_err(|error| gone(&error.without_url()))?;
        let mut bytes = Vec::new();
        while let Some(chunk) = answer.chunk().await.map_err(|error| gone(&error))? {
            bytes.extend_from_slice(&chunk);
            ensure!(
                bytes.len() <= MAX_ANSWER,
                Unavailable,
                "the server {server} answers with more than {MAX_ANSWER} bytes"
            );
        }
        match answer.status() {
            status if status.is_success() => {
                serde_json::from_slice(&bytes).map_err(|error| gone(&error))
            }
            status => Err(serde_json::from_slice::<Problem>(&bytes)
                .map_or_else(|_| gone(&status), Refusal::from)),
        }
    }

    /// The groups of the network that have sealed a text. A false seal refuses all.
    async fn sealers(&self, seals: &[Seal], text: &str) -> Result<Vec<String>, Refusal> {
        let mut groups = Vec::new();
        for seal in seals {
            if !groups.contains(&seal.group) && self.belongs(&seal.group).await? {
                self.check_seal(seal, text, None).await?;
                groups.push(seal.group.clone());
            }
        }
        ensure!(
            !groups.is_empty(),
            Forbidden,
            "no group of the network {} has sealed this",
            self.settings.network
        );
        Ok(groups)
    }

    /// The registered cooperatives of some groups.
    fn cooperatives_of(&self, groups: &[String]) -> Vec<uuid::Uuid> {
        self.read(|state| {
            state
                .cooperatives()
                .filter(|(_, one)| groups.contains(&one.registration.group))
                .map(|(id, _)| id)
                .collect()
        })
    }
}
