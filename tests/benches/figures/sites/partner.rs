//! A site with one members-only group, whose first member uses the command line.

use std::path::{Path, PathBuf};
use std::time::Duration;

use folkmoot_group::charter::{CharterSpec, Covers, Procedure, Round};
use folkmoot_group::msg::{ExecuteMsg, ProposalId, ProposalView, QueryMsg};
use folkmoot_rules::{Choice, Ratio, Rule, Seconds, Status, Translation};
use harness::builders::ethereum;
use serde_json::Value;
use test_support::program;

use super::wait::eventually;
use crate::common::{Failure, ballot};
use crate::group_size::bulk::Bulk;
use crate::group_size::site::Site;
use crate::group_size::{data, default_site, setup};

/// One member's vote joins the venture after this time, so that setting up needs no other ballots.
const SHORT_VOTE: Seconds = Seconds(15);
const POLL: Duration = Duration::from_millis(500);
/// All members' requests come from one address.
const SETTINGS: &str = "max_requests_per_minute = 10000000\n";

pub struct Partner {
    pub site: Site,
    pub bulk: Bulk,
    pub members: usize,
    binary: PathBuf,
}

/// A majority of the ballots decides the group's vote, as soon as that is certain.
fn adjust_rules(charter: &mut CharterSpec) {
    let mut token_quorum = Rule::majority();
    if let Rule::Threshold(threshold) = &mut token_quorum {
        threshold.quorum = Ratio::LEAST;
    }
    let round = Round::new(token_quorum, SHORT_VOTE);
    charter.procedures = vec![Procedure::new("quick", Covers::Everything {}, round)];
    charter.upstream.round = Round {
        early_finish: true,
        ..Round::new(Rule::majority(), Seconds::days(3))
    };
    charter.upstream.translation = Translation::default();
}

impl Partner {
    pub async fn start(binary: &Path, home: &Path, members: usize) -> Result<Self, Failure> {
        let site = Site::start_partner(binary, home, SETTINGS).await?;
        let template = setup::template(&site).await;
        let mut bulk = Bulk::found_with(&site, &template, members, adjust_rules).await?;
        default_site::complete(&site, &mut bulk, &[]).await?;
        default_site::await_first_round(&site, members).await?;
        Ok(Self {
            site,
            bulk,
            members,
            binary: binary.to_owned(),
        })
    }

    pub fn group(&self) -> &str {
        &self.bulk.group
    }

    /// Runs a command as member 1, who has the operator's key.
    pub async fn run(&self, arguments: &[&str]) -> Result<Value, Failure> {
        let mut command = program::command(&self.binary, &self.site.home);
        command
            .args(arguments)
            .arg("--json")
            .env("FOLKMOOT_RELAYER", self.site.origin());
        let output = tokio::task::spawn_blocking(move || command.output()).await??;
        if !output.status.success() {
            let said = [output.stdout, output.stderr].concat();
            return Err(format!("{arguments:?}: {}", String::from_utf8_lossy(&said)).into());
        }
        Ok(serde_json::from_slice(&output.stdout)?)
    }

    /// Proposes to join the plan's venture once it is this group's turn, and waits until that is executed.
    pub async fn join(&self, venture: &str) -> Result<(), Failure> {
        let mut refusal = String::new();
        let propose = async || {
            let proposed = self
                .run(&["venture", "propose", self.group(), venture])
                .await;
            Ok(proposed.map_err(|error| refusal = error.to_string()).ok())
        };
        let proposed = eventually("the group could propose to join", 4 * POLL, propose).await;
        let proposed = proposed.map_err(|error| format!("{error}: {refusal}"))?;
        let proposal = ProposalId(proposed["proposal"].as_u64().ok_or("no proposal")?);
        let (client, group) = (&self.bulk.client, self.group());
        let query = QueryMsg::ProposalView { proposal };
        let view: ProposalView = client.smart(group, &query).await?;
        let voter = ethereum(&data::key_name(1));
        let ballots = vec![ballot(client, group, &view, &voter, Choice::Yes, "")?];
        self.bulk
            .send_public(&[ExecuteMsg::CastBallots { proposal, ballots }])
            .await?;
        eventually("the group joined", POLL, async || {
            let view: ProposalView = client.smart(group, &query).await?;
            match view.status {
                Status::Executed => Ok(Some(())),
                status if status.is_final() => Err(format!("joining failed: {view:?}").into()),
                _ => Ok(None),
            }
        })
        .await
    }
}
