//! Gives members a link or a command for a decision that the deployer can't make. Each works as it is printed.

use std::collections::VecDeque;
use std::fs;
use std::path::{Path, PathBuf};

use folkmoot_api::action::Action;
use folkmoot_api::msg::{ProposalId, SeatView};
use folkmoot_api::wallet::Holder;
use folkmoot_services::paths;
use reqwest::Url;
use sha2::{Digest, Sha256};

use super::decisions::Decision;
use super::wait::is_waiting;
use crate::args::{DEFAULT_DENOM, DEFAULT_NODE, DEFAULT_PREFIX, SignArgs};
use crate::chain::reader::Reader;
use crate::commands::propose::upstream::{if_readable, member_groups};
use crate::{CliError, display};

/// Web servers commonly refuse a request line of more than 8 kB, and signing in makes a link longer.
const MAX_LINK: usize = 6_000;

/// How members reach their groups.
#[derive(Debug, Default)]
pub struct MemberOptions {
    /// The options that name the chain, with their leading spaces.
    reading: String,
    /// The same options, and the ones that pay for a transaction.
    acting: String,
    /// The web app's address, if there is one.
    web_app: Option<String>,
    /// The folder for the files that commands name.
    folder: PathBuf,
}

impl MemberOptions {
    /// `relayer` is the URL of the relayer that pays for members without coins.
    pub(super) fn new(
        sign: &SignArgs,
        relayer: Option<&str>,
        web_app: Option<String>,
        folder: PathBuf,
    ) -> Self {
        let option = |name: &str, value: &str| format!(" --{name} {}", display::shell_word(value));
        let (node, prefix, denom) = (&sign.chain.node, &sign.chain.prefix, &sign.signer.denom);
        let mut reading = String::new();
        if node != DEFAULT_NODE && can_be_shared(node) {
            reading += &option("node", node);
        }
        if prefix != DEFAULT_PREFIX {
            reading += &option("prefix", prefix);
        }
        let mut acting = reading.clone();
        if denom != DEFAULT_DENOM {
            acting += &option("denom", denom);
        }
        if let Some(relayer) = relayer {
            acting += &option("relayer", relayer);
        }
        Self {
            reading,
            acting,
            web_app,
            folder,
        }
    }
}

/// Anything in a node's URL besides its host and port may be the deployer's API key.
fn can_be_shared(node: &str) -> bool {
    Url::parse(node).is_ok_and(|url| {
        let has_credentials = !url.username().is_empty() || url.password().is_some();
        !has_credentials && url.path() == "/" && url.query().is_none()
    })
}

impl Decision {
    /// Returns the command that opens the proposal, whose actions are in `file`.
    pub fn propose_command(&self, file: &Path, options: &MemberOptions) -> String {
        format!(
            "folkmoot propose {} --actions-file {} --title {}{}",
            self.address,
            display::shell_word(file.display()),
            display::shell_word(&self.title),
            options.acting
        )
    }

    /// Returns a link, or else a command. Either works for a member at any level below the group.
    fn link_or_command(&self, options: &MemberOptions) -> Result<String, CliError> {
        let path = paths::prepared(&self.address, &self.title, &self.actions);
        if let Some(web_app) = options.web_app.as_ref().filter(|_| path.len() <= MAX_LINK) {
            return Ok(format!("{web_app}{path}"));
        }
        if let [Action::Join { group, lead_time }] = self.actions.as_slice() {
            let lead_time = lead_time.to_string().replace(' ', "");
            return Ok(format!(
                "folkmoot join {} {group} --lead-time {lead_time}{}",
                self.address, options.acting
            ));
        }
        let text = serde_json::to_string_pretty(&self.actions).map_err(CliError::Json)?;
        // The name depends on the content, so a command that was sent earlier never proposes something else.
        let digest = Sha256::digest(&text);
        let file = options
            .folder
            .join(format!("{}.json", hex::encode(&digest[..4])));
        fs::create_dir_all(&options.folder).map_err(CliError::file(&options.folder))?;
        fs::write(&file, text).map_err(CliError::file(&file))?;
        Ok(self.propose_command(&file, options))
    }

    /// Nobody can sign for a group. So if all members are groups, one of them first decides to open the proposal.
    pub(super) async fn how_to_propose(
        &self,
        reader: &Reader<'_>,
        options: &MemberOptions,
    ) -> Result<String, CliError> {
        if is_waiting(reader).await {
            return Ok("First its own member groups must join it.".to_owned());
        }
        if has_own_voters(&reader.seats().await?) {
            return self.ask_a_member(options);
        }
        let below = groups_below(reader).await?;
        if !below.iter().any(|group| group.has_own_voters) {
            return Ok("First its own member groups must join it.".to_owned());
        }
        let how = self.link_or_command(options)?;
        Ok(format!(
            "A member of one of its groups needs to propose it, ideally a representative: {how}"
        ))
    }

    /// Says how to vote if a group below is already deciding whether to open the proposal.
    pub(super) async fn how_to_vote_on_request(
        &self,
        reader: &Reader<'_>,
        options: &MemberOptions,
    ) -> Result<Option<String>, CliError> {
        for group in groups_below(reader).await? {
            let member = reader.of(&group.address);
            if let Some(request) = self.open_request(&member).await? {
                let how = how_to_vote(&member, request, options).await?;
                let name = display::line(&member.name().await?);
                return Ok(Some(format!(
                    "{name} is deciding whether to propose it. {how}"
                )));
            }
        }
        Ok(None)
    }

    pub(super) fn ask_a_member(&self, options: &MemberOptions) -> Result<String, CliError> {
        let how = self.link_or_command(options)?;
        Ok(format!("One of its members needs to propose it: {how}"))
    }

    /// Finds a member group's live proposal to pass this one upwards.
    async fn open_request(&self, member: &Reader<'_>) -> Result<Option<ProposalId>, CliError> {
        for view in member.proposals(false).await? {
            let content = member.content(view.proposal).await?;
            if self.is_requested_by(&content.actions) {
                return Ok(Some(view.proposal));
            }
        }
        Ok(None)
    }

    fn is_requested_by(&self, actions: &[Action]) -> bool {
        let [Action::ProposeUpstream { group, proposal }] = actions else {
            return false;
        };
        let is_this = *group == self.address && proposal.actions == self.actions;
        is_this || self.is_requested_by(&proposal.actions)
    }
}

pub(super) async fn how_to_vote(
    reader: &Reader<'_>,
    id: ProposalId,
    options: &MemberOptions,
) -> Result<String, CliError> {
    let group = reader.address();
    if let Some(web_app) = &options.web_app {
        let path = paths::proposal(group, id);
        return Ok(format!(
            "Its members need to vote on proposal {id}: {web_app}{path}"
        ));
    }
    Ok(if has_own_voters(&reader.seats().await?) {
        format!(
            "Its members need to vote on proposal {id}: folkmoot vote {group} {id} yes{}",
            options.acting
        )
    } else {
        format!(
            "Each of its member groups needs to vote on proposal {id}. To see their votes: folkmoot group show {group} \
             --proposal {id}{}",
            options.reading
        )
    })
}

/// A group through which a proposal can reach the one above it.
struct Below {
    address: String,
    has_own_voters: bool,
}

/// Lists the groups that have joined this one, and theirs in turn, nearest first. A group that is still waiting for its
/// founding groups takes no proposal, so the list doesn't go on below it.
async fn groups_below(top: &Reader<'_>) -> Result<Vec<Below>, CliError> {
    let mut found: Vec<Below> = Vec::new();
    let mut joint_groups = VecDeque::from([top.address().to_owned()]);
    while let Some(address) = joint_groups.pop_front() {
        let joint = top.of(&address);
        if is_waiting(&joint).await {
            continue;
        }
        for address in member_groups(&joint).await? {
            if found.iter().any(|group| group.address == address) {
                continue;
            }
            let Some(seats) = if_readable(top.of(&address).seats().await)? else {
                continue;
            };
            let has_own_voters = has_own_voters(&seats);
            if !has_own_voters {
                joint_groups.push_back(address.clone());
            }
            found.push(Below {
                address,
                has_own_voters,
            });
        }
    }
    Ok(found)
}

fn has_own_voters(seats: &[SeatView]) -> bool {
    seats.iter().any(|seat| {
        let is_group = matches!(seat.holder, Holder::Group { .. });
        !is_group && seat.standing.is_core() && seat.left_at.is_none()
    })
}
