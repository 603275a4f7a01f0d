//! `folkmoot group show`.

use clap::Args;
use folkmoot_api::founding::AbsentVoters;
use folkmoot_api::msg::{
    CharterView, DocumentView, GroupView, HouseView, ProposalId, ProposalView, SeatView,
    SubgroupView, TreasuryView, UplinkView,
};
use folkmoot_api::special_rules::SpecialRules;
use folkmoot_chain::Client;
use folkmoot_journal::Notice;
use folkmoot_rules::Status;
use folkmoot_services::groups::types::JointResult;
use serde::Serialize;

use super::context::GroupContext;
use super::joint_result;
use super::payments::Payments;
use super::proposal;
use super::viewer::{ViewerArgs, VoterStatus};
use crate::args::ChainArgs;
use crate::ballot_box::progress::Progress;
use crate::chain::reader::Reader;
use crate::names::NameCache;
use crate::output::{Report, bold, indent, warn};
use crate::{CliError, Output, display, parse};

/// The number of seats that are shown without `--seats`.
const FIRST_SEATS: usize = 20;

/// Show a group's members, treasury and rules, its proposals, or one proposal in full
#[derive(Args, Debug)]
#[command(
    after_help = "Example:\n  folkmoot group show wasm1… --proposals\n  folkmoot group show wasm1… --proposal 3"
)]
pub struct ShowArgs {
    /// The group's address or name
    #[arg(value_parser = parse::address)]
    group: String,
    /// List the open proposals, with their status and what each still needs
    #[arg(long)]
    proposals: bool,
    /// Include proposals that have ended
    #[arg(long, requires = "proposals")]
    all: bool,
    /// Show one proposal: its text, actions and votes, and whether each member group has been asked
    #[arg(long, value_name = "NUMBER", conflicts_with = "proposals")]
    proposal: Option<ProposalId>,
    /// Print the proposal's votes as CSV, for a spreadsheet
    #[arg(long, requires = "proposal")]
    csv: bool,
    /// List every member, even in a large group
    #[arg(long)]
    seats: bool,
    /// Sign in to show private names and texts, even if that needs a passphrase. JSON gets them as `private_texts`
    #[arg(long)]
    show_private: bool,
    /// The address of the group's site, which has its private names and texts
    #[arg(
        long,
        env = "FOLKMOOT_RELAYER",
        value_name = "URL",
        hide_env_values = true
    )]
    relayer: Option<String>,
    #[command(flatten)]
    viewer: ViewerArgs,
    #[command(flatten)]
    chain: ChainArgs,
}

#[derive(Debug, Serialize)]
struct GroupReport {
    group: GroupView,
    charter: CharterView,
    #[serde(skip_serializing_if = "SpecialRules::is_empty")]
    special_rules: SpecialRules,
    seats: Vec<SeatView>,
    representatives: Vec<SeatView>,
    above: Vec<UplinkView>,
    subgroups: Vec<SubgroupView>,
    documents: Vec<DocumentView>,
    houses: Vec<HouseView>,
    reviewed: Vec<HouseView>,
    treasury: TreasuryView,
    /// The decisions that await this group's review as an oversight group.
    notices: Vec<Notice>,
    /// The voters for whom a new group is waiting.
    #[serde(skip_serializing_if = "Option::is_none")]
    waiting_for: Option<AbsentVoters>,
    /// When the group ended without them, in Unix seconds.
    #[serde(skip_serializing_if = "Option::is_none")]
    abandoned_at: Option<u64>,
    #[serde(skip)]
    around: GroupContext,
}

#[derive(Serialize)]
struct Proposals {
    group: String,
    now: u64,
    proposals: Vec<ProposalEntry>,
    /// The decisions that await this group's review as an oversight group.
    notices: Vec<Notice>,
    #[serde(skip)]
    notices_in_words: Vec<String>,
    #[serde(skip)]
    all: bool,
    #[serde(skip)]
    called: NameCache,
}

#[derive(Serialize)]
struct ProposalEntry {
    #[serde(flatten)]
    view: ProposalView,
    #[serde(flatten)]
    progress: Option<Progress>,
    #[serde(skip_serializing_if = "Option::is_none")]
    you: Option<VoterStatus>,
    #[serde(skip_serializing_if = "Option::is_none")]
    joint: Option<JointResult>,
    #[serde(skip)]
    payments: Payments,
}

pub async fn run(args: ShowArgs, output: &mut Output) -> Result<(), CliError> {
    let client = Client::connect(&args.chain.node).await?;
    let reader = Reader::new(&client, &args.group);
    if let Some(number) = args.proposal {
        let seat = viewer_seat(&reader, &args).await?;
        let mut report = proposal::read(&reader, number, seat.as_ref()).await?;
        if !args.csv && !output.is_json() {
            report.read_payments();
        }
        return if args.csv {
            output.line(report.csv().trim_end())
        } else {
            output.print(&report)
        };
    }
    if args.proposals {
        let mut list = proposals(&reader, &args).await?;
        if !output.is_json() {
            read_payments(&reader, &mut list.proposals).await?;
        }
        return output.print(&list);
    }
    let most = if args.seats || output.is_json() {
        usize::MAX
    } else {
        FIRST_SEATS
    };
    let group = reader.group().await?;
    let around = GroupContext::read(&reader, None).await?;
    let notices = around
        .model
        .group(&group.address)
        .into_iter()
        .flat_map(|own| own.state.notices.iter());
    let own = around.model.group(&group.address);
    let report = GroupReport {
        waiting_for: own.and_then(|own| own.founding().absent.clone()),
        abandoned_at: own.and_then(|own| own.founding().abandoned_at),
        notices: notices.filter(|one| one.is_open()).cloned().collect(),
        around,
        group,
        charter: reader.charter().await?,
        special_rules: reader.special_rules().await?,
        seats: reader.first_seats(most).await?,
        representatives: reader.representatives().await?,
        above: reader.uplinks().await?,
        subgroups: reader.subgroups().await?,
        documents: reader.documents().await?,
        houses: reader.houses().await?,
        reviewed: reader.reviewed().await?,
        treasury: reader.treasury().await?,
    };
    output.print(&report)
}

/// With `--show-private`, the site decides who may read. A partner's members have no seat in their joint group.
async fn viewer_seat(reader: &Reader<'_>, args: &ShowArgs) -> Result<Option<SeatView>, CliError> {
    match args.viewer.wallet(&args.chain.prefix)? {
        Some(wallet) if args.show_private => reader.seat_of(&wallet).await,
        _ => args.viewer.seat(reader, &args.chain.prefix).await,
    }
}

/// Asks the site for the state of each payment that has passed, which only the text for people shows.
async fn read_payments(reader: &Reader<'_>, entries: &mut [ProposalEntry]) -> Result<(), CliError> {
    for entry in entries {
        let number = entry.view.proposal;
        let content = match &entry.joint {
            // A joint group on another site isn't on this chain.
            Some(joint) if joint.status == Status::Executed => {
                reader.of(&joint.group).content(joint.proposal).await.ok()
            }
            None if matches!(
                entry.view.status,
                Status::Executed | Status::Referred { .. }
            ) =>
            {
                Some(reader.content(number).await?)
            }
            _ => None,
        };
        if let Some(content) = content {
            entry.payments = Payments::read(reader.address(), number, &content.actions);
        }
    }
    Ok(())
}

async fn proposals(reader: &Reader<'_>, args: &ShowArgs) -> Result<Proposals, CliError> {
    let group = reader.group().await?.name;
    let seat = viewer_seat(reader, args).await?;
    let mut proposals = Vec::new();
    for view in reader.proposals(args.all).await? {
        let progress = Progress::read(reader, view.proposal).await?;
        let you = match &seat {
            Some(seat) => Some(VoterStatus::of(reader, &view, progress.as_ref(), seat).await?),
            None => None,
        };
        proposals.push(ProposalEntry {
            payments: Payments::default(),
            joint: joint_result::read(reader, &view).await,
            view,
            progress,
            you,
        });
    }
    let (mut notices, mut notices_in_words) = (Vec::new(), Vec::new());
    if !reader.reviewed().await?.is_empty() {
        let around = GroupContext::read(reader, None).await?;
        if let Some(own) = around.model.group(reader.address()) {
            notices.extend(
                own.state
                    .notices
                    .iter()
                    .filter(|one| one.is_open())
                    .cloned(),
            );
            notices_in_words.extend(notices.iter().map(|one| around.notice(own, one)));
        }
    }
    let mut called = NameCache::default();
    let origins: Vec<_> = proposals.iter().map(|one| &one.view.origin).collect();
    called.read_groups(reader, &origins).await;
    Ok(Proposals {
        called,
        notices,
        notices_in_words,
        group,
        now: reader.now().await?,
        proposals,
        all: args.all,
    })
}

fn subgroup(view: &SubgroupView) -> String {
    format!(
        "{} {} by proposal {}",
        display::line(&view.name),
        view.group,
        view.proposal
    )
}

impl GroupReport {
    fn wait(&self) -> Option<String> {
        if let Some(at) = self.abandoned_at {
            return Some(format!("  {}", warn(&display::locale().abandoned(at))));
        }
        let absent = self.waiting_for.as_ref()?;
        let (model, words) = (&self.around.model, display::locale());
        let names = absent
            .groups
            .iter()
            .filter_map(|seat| model.seat_name(&self.group.address, *seat));
        let awaited = words.absent_voters(absent, names.map(display::line).collect());
        Some(format!(
            "  {}\n  {}",
            warn(&awaited),
            words.waiting_contributions(absent)
        ))
    }

    fn parts(&self) -> [(&'static str, Vec<String>); 6] {
        let (named, own) = (
            self.around.words(&self.group.address),
            self.around.model.group(&self.group.address),
        );
        let houses = |links: &[HouseView]| {
            links
                .iter()
                .map(|link| display::house(&named, link))
                .collect()
        };
        [
            (
                "Member of",
                self.above
                    .iter()
                    .map(|link| display::uplink(&named, link))
                    .collect(),
            ),
            ("Subgroups", self.subgroups.iter().map(subgroup).collect()),
            (
                "Documents",
                self.documents
                    .iter()
                    .map(display::adopted_document)
                    .collect(),
            ),
            ("Oversight groups", houses(&self.houses)),
            ("Oversees", houses(&self.reviewed)),
            (
                "Notices",
                self.notices
                    .iter()
                    .filter_map(|one| Some(self.around.notice(own?, one)))
                    .collect(),
            ),
        ]
    }
}

impl Report for GroupReport {
    fn words(&self) -> String {
        let group = &self.group;
        let mut lines = vec![
            bold(&display::line(&group.name)),
            format!("  {}", group.address),
        ];
        let state = match (group.founded_at, group.sealed) {
            (None, _) => {
                warn("setup incomplete: its founder still has to add members and finish it")
            }
            (Some(at), true) => format!(
                "created {}; no outside admin can change it",
                display::instant(at)
            ),
            (Some(at), false) => format!("created {}", display::instant(at)),
        };
        lines.push(format!("  {state}"));
        lines.push(format!(
            "  {} with {}; {} opened so far",
            display::count(group.core_seats, "voting member"),
            display::count(group.electorate.weight, "vote"),
            display::count(group.proposals, "proposal")
        ));
        lines.extend(self.wait());
        lines.push(bold("Members"));
        lines.extend(self.seats.iter().map(|seat| indent(&display::seat(seat))));
        if self.seats.len() == FIRST_SEATS {
            lines.push("  … use --seats to list them all".to_owned());
        }
        if !self.representatives.is_empty() {
            let names = self
                .representatives
                .iter()
                .map(|seat| display::line(&seat.name));
            let names: Vec<String> = names.collect();
            lines.push(format!("  Representatives: {}", names.join(", ")));
        }
        for (title, part) in self
            .parts()
            .into_iter()
            .filter(|(_, part)| !part.is_empty())
        {
            lines.extend([bold(title), indent(&part.join("\n"))]);
        }
        lines.push(bold("Treasury"));
        lines.push(indent(&display::treasury(&self.treasury)));
        lines.push(bold(&format!("Rules, version {}", self.charter.version)));
        lines.push(indent(&display::rules(
            &self.around.words(&group.address),
            &self.charter.charter,
            &self.special_rules,
        )));
        lines.join("\n")
    }
}

impl Report for Proposals {
    fn words(&self) -> String {
        let mut lines = vec![self.listed()];
        if !self.notices.is_empty() {
            lines.extend([bold("Notices"), indent(&self.notices_in_words.join("\n"))]);
        }
        lines.join("\n")
    }
}

impl Proposals {
    fn listed(&self) -> String {
        if self.proposals.is_empty() {
            let more = if self.all {
                "no proposals yet"
            } else {
                "no open proposals; use --all to include those that have ended"
            };
            return format!("{} has {more}.", display::line(&self.group));
        }
        let named = self.called.words("");
        let parts: Vec<String> = self
            .proposals
            .iter()
            .map(|listed| {
                let mut text =
                    proposal::summary(&named, &listed.view, listed.progress.as_ref(), self.now);
                let joint = listed.joint.as_ref().map(joint_result::describe);
                if let Some(state) = listed.payments.state.clone().or(joint) {
                    text.push_str(&format!("\n{}", indent(&state)));
                }
                if let Some(you) = &listed.you {
                    text.push_str(&format!("\n{}", indent(&you.words())));
                }
                text
            })
            .collect();
        parts.join("\n")
    }
}
