//! Tells members what to run for a decision that the deployer can't make. Each command works as it is printed.

use std::collections::VecDeque;

use folkmoot_api::action::Action;
use folkmoot_api::msg::{LinkState, ProposalId, SeatView};
use folkmoot_api::wallet::Holder;
use reqwest::Url;

use super::decisions::Decision;
use crate::args::{DEFAULT_DENOM, DEFAULT_NODE, DEFAULT_PREFIX, SignArgs};
use crate::chain::reader::Reader;
use crate::{CliError, display};

/// The options that end each command, with their leading spaces.
#[derive(Debug, Default)]
pub struct MemberOptions {
    /// Those that name the chain.
    reading: String,
    /// Those, and the ones that pay for a transaction.
    acting: String,
}

impl MemberOptions {
    /// `relayer` is the URL of the relayer that pays for members without coins.
    pub(super) fn new(sign: &SignArgs, relayer: Option<&str>) -> Self {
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
        Self { reading, acting }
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
    /// Returns the command with which one of the group's own members can open the proposal.
    pub fn propose_command(&self, options: &MemberOptions) -> String {
        self.command_for(&self.address, options)
    }

    fn command_for(&self, group: &str, options: &MemberOptions) -> String {
        let mut command = format!("folkmoot propose {group}");
        if group != self.address {
            command += &format!(" --upstream {} --by-decision", self.address);
        }
        command += &format!(" --title {}", display::shell_word(&self.title));
        for action in &self.actions {
            let json = serde_json::to_string(action).unwrap_or_default();
            command += &format!(" --action {}", display::shell_word(&json));
        }
        command + &options.acting
    }

    /// Nobody can sign for a group. So if all members are groups, one of them first decides to open the proposal.
    pub(super) async fn how_to_propose(
        &self,
        reader: &Reader<'_>,
        options: &MemberOptions,
    ) -> Result<String, CliError> {
        if has_own_voters(&reader.seats().await?) {
            let command = self.propose_command(options);
            return Ok(format!("One of its members needs to propose it: {command}"));
        }
        let below = groups_below(reader).await?;
        for group in &below {
            let member = reader.of(&group.address);
            if let Some(request) = self.open_request(&member).await? {
                let how = how_to_vote(&member, request, options).await?;
                let name = display::line(&group.name);
                return Ok(format!("{name} is deciding whether to propose it. {how}"));
            }
        }
        Ok(match below.iter().find(|group| group.has_own_voters) {
            Some(group) => format!(
                "A member of {} needs to propose it there. A representative can leave out --by-decision: {}",
                display::line(&group.name),
                self.command_for(&group.address, options)
            ),
            None => "First its own member groups must join it.".to_owned(),
        })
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
    name: String,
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
        // An earlier contract can't answer, and never waits.
        if matches!(joint.founding().await, Ok(view) if view.waits_until.is_some() || view.absent.is_some())
        {
            continue;
        }
        for seat in joint.seats().await? {
            let Holder::Group { address, .. } = seat.holder else {
                continue;
            };
            let is_known = found.iter().any(|group| group.address == address);
            if is_known || seat.left_at.is_some() || seat.link != Some(LinkState::Linked) {
                continue;
            }
            // A proxy for a group on another site has no seats here.
            let Ok(seats) = top.of(&address).seats().await else {
                continue;
            };
            let has_own_voters = has_own_voters(&seats);
            if !has_own_voters {
                joint_groups.push_back(address.clone());
            }
            found.push(Below {
                name: seat.name,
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
