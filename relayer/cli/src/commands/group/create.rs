//! `folkmoot group create`.

use std::path::{Path, PathBuf};

use clap::{Arg, Args};
use folkmoot_api::bylaws::Bylaws;
use folkmoot_api::charter::CharterSpec;
use folkmoot_api::msg::{InstantiateMsg, SeatSpec};
use folkmoot_api::wallet::Holder;
use folkmoot_founding::{Awaited, Batch, FOUNDING_WAIT, Founding};
use folkmoot_rules::{SeatId, check_line};
use folkmoot_words::Words;
use indicatif::{ProgressBar, ProgressStyle};
use serde::{Deserialize, Serialize};

use super::create_private::{self, PrivateArgs, PrivateGroup};
use super::first_wait::describe_wait;
use super::member_list::{People, core_seat, read_members, read_people};
use super::preset::PresetArgs;
use super::register;
use crate::args::SignArgs;
use crate::chain::code::{Code, CodeArgs, ensure_stored, find, is_native};
use crate::chain::example_wallets::TestAccounts;
use crate::chain::permissions::check_can_create;
use crate::chain::reader::Reader;
use crate::chain::session::Session;
use crate::chain::transaction::Transaction;
use crate::commands::first_bylaws::first_bylaws;
use crate::commands::invitation::InvitationList;
use crate::commands::propose::denominations::check_charter;
use crate::input::read_json;
use crate::names::NameCache;
use crate::output::{Report, bold, print_stderr};
use crate::{CliError, Output, display, parse, site_discovery};

/// Just below CometBFT's default limit of 1 MiB for a transaction.
const MAX_DRY_RUN_BYTES: usize = 1_000_000;

/// Found a group
#[derive(Args, Debug)]
#[command(
    after_help = "Example:\n  folkmoot group create --name 'Swim Buddies' --members-file club.csv --me ann@example.org --currency USD\n\n\
                  `folkmoot charter show --help` lists further options for the rules, which work here too.",
    mut_args = hide_detailed_rules
)]
pub struct CreateArgs {
    /// A JSON file with `name`, `charter` and `seats` in the contract's format. Each field is optional
    #[arg(long, value_name = "FILE")]
    file: Option<PathBuf>,
    /// The group's name [default: the name of the members file, without its extension]
    #[arg(long)]
    name: Option<String>,
    /// A core (voting) member: NAME=WALLET, NAME=group:ADDRESS@LEAD-TIME or NAME=contract:ADDRESS; may be repeated
    #[arg(long, value_name = "NAME=WALLET", value_parser = parse::member)]
    member: Vec<(String, Holder)>,
    /// CSV with the columns name and wallet, or on a site name and email; or NAME=WALLET on each line
    #[arg(long, value_name = "FILE")]
    members_file: Option<PathBuf>,
    /// What a value in the list means, as in Status:Junior=observer: voter, contributor, observer or leave-out
    #[arg(long, value_name = "ANSWER", requires = "members_file")]
    status: Vec<String>,
    /// Invite more founding members from CSV with the columns name and email; see `folkmoot invitation`
    #[arg(long, value_name = "FILE")]
    invite: Option<PathBuf>,
    /// Start with the default bylaws for notice, elections and secret ballots, as a cooperative does in the web app
    #[arg(long)]
    bylaws: bool,
    /// Let anybody read the group, with its names and texts, permanently [default: members only on a site, and otherwise public]
    #[arg(long)]
    public: bool,
    #[command(flatten)]
    site: PrivateArgs,
    #[command(flatten)]
    preset: PresetArgs,
    #[command(flatten, next_help_heading = None)]
    code: CodeArgs,
    /// Any text. Use a new value to create another group with the same name
    #[arg(
        long,
        value_name = "TEXT",
        default_value = "",
        hide_default_value = true,
        help_heading = None
    )]
    salt: String,
    #[command(flatten, next_help_heading = None)]
    sign: SignArgs,
}

/// Keeps the help on one screen.
fn hide_detailed_rules(arg: Arg) -> Arg {
    const DETAILED: [&str; 5] = [
        "whole_period",
        "no_quorum",
        "relay_buffer",
        "execution_window",
        "by_contribution",
    ];
    let is_hidden = arg.is_hide_set() || DETAILED.contains(&arg.get_id().as_str());
    arg.hide(is_hidden)
}

/// The content of `--file`.
#[derive(Deserialize, Default)]
#[serde(deny_unknown_fields)]
struct GroupFile {
    name: Option<String>,
    charter: Option<CharterSpec>,
    #[serde(default)]
    seats: Vec<SeatSpec>,
}

#[derive(Serialize)]
struct Created {
    address: String,
    name: String,
    code_id: u64,
    seats: usize,
    /// `None` if nobody inherits.
    heir: Option<String>,
    resumed: bool,
    transactions: Vec<Transaction>,
    #[serde(skip_serializing_if = "Option::is_none")]
    bylaws: Option<Bylaws>,
    #[serde(skip_serializing_if = "Option::is_none")]
    invitations_folder: Option<PathBuf>,
    #[serde(skip)]
    hints: Vec<String>,
    #[serde(skip)]
    charter: CharterSpec,
    #[serde(skip)]
    named: Words,
}

pub async fn run(args: CreateArgs, output: &mut Output) -> Result<(), CliError> {
    let People { seats, invitees } = people_in_file(&args)?;
    let is_by_site = !invitees.is_empty() || args.site.needs_site_to_create(&args.sign).await;
    let has_books = is_by_site || args.site.currency.is_some();
    let group = build_instantiate_msg(&args, seats, is_by_site, has_books)?;
    refuse_test_accounts(&group, &args.sign).await?;
    if is_by_site {
        if args.invite.is_some() {
            return Err(CliError::refused(
                "a group that the site creates takes all its people from --members-file: leave out --invite",
            ));
        }
        let group = PrivateGroup {
            group,
            invitees,
            bylaws: args.bylaws || args.preset.preset().has_bylaws(),
            public: args.public,
            salt: args.salt,
        };
        return create_private::run(group, &args.site, &args.sign, output).await;
    }
    by_transaction(args, group, output).await
}

async fn by_transaction(
    args: CreateArgs,
    mut group: InstantiateMsg,
    output: &mut Output,
) -> Result<(), CliError> {
    let mut session = Session::open(&args.sign).await?;
    site_discovery::adapt_charter(&mut group.charter, &args.sign, session.client.chain_id());
    session.find_site(None, &args.sign);
    let is_members_only = session.sources().site.is_some() && !args.public;
    check_charter(&session.client, &group.charter).await?;
    let code = find(&session, &args.code).await?;
    check_can_create(&session.client, &session.address, &code).await?;
    let code = match code {
        missing @ Code::Missing { .. } if session.dry_run => missing.info(),
        code => ensure_stored(&session, code).await?,
    };
    let mut founding = Founding::new(group, session.address.clone(), code, args.salt);
    register::prepare(
        &session,
        &mut founding,
        args.public,
        args.site.currency.as_deref(),
    )
    .await?;
    let founders = args
        .invite
        .map(|file| read_founders(&file, &founding))
        .transpose()?;
    let mut created = found(&session, founding, args.bylaws, founders.as_ref()).await?;
    created
        .hints
        .extend(is_members_only.then(|| "Only its members can read it.".to_owned()));
    let preset = args.preset.preset();
    if preset.has_bylaws() && !args.bylaws {
        created.hints.push(format!(
            "The bylaws of preset {preset} are not included, and elections need them. Create the group with --bylaws, \
             or adopt them later: folkmoot bylaws propose {}",
            created.address
        ));
    }
    if let Some((list, _)) = founders.filter(|_| !session.dry_run) {
        created.hints.push(format!(
            "Proposals can start once more than half of the founding members have joined, or after {FOUNDING_WAIT}. \
             Make their links: {}",
            list.issue_command()
        ));
        created.invitations_folder = Some(list.folder);
    }
    output.print(&created)
}

fn people_in_file(args: &CreateArgs) -> Result<People, CliError> {
    let prefix = &args.sign.chain.prefix;
    match &args.members_file {
        Some(path) if args.site.is_given() => read_people(path, prefix, &args.status),
        Some(_) if !args.status.is_empty() => Err(CliError::refused(
            "--status needs a site: add a column “standing” instead",
        )),
        Some(path) => Ok(People {
            seats: read_members(path, Some(prefix))?,
            invitees: Vec::new(),
        }),
        None => Ok(People::default()),
    }
}

async fn refuse_test_accounts(group: &InstantiateMsg, sign: &SignArgs) -> Result<(), CliError> {
    let mut test_accounts = TestAccounts::of(&sign.chain)?;
    let members = group
        .seats
        .iter()
        .map(|seat| (seat.name.as_str(), &seat.holder));
    test_accounts.search(&group.name, members, &group.charter.group_accounts);
    test_accounts.refuse().await
}

/// Returns the people to invite, and the founder's future seat.
fn read_founders(file: &Path, founding: &Founding) -> Result<(InvitationList, SeatId), CliError> {
    let (founder, mut seats) = (founding.founder.as_str(), (1..).zip(&founding.group.seats));
    let own = seats.find(|(_, seat)| seat.holder.keys().contains(&founder));
    let (inviter, _) = own.ok_or_else(|| {
        CliError::refused(format!(
            "only a member can invite people: add yourself with --member NAME={founder}"
        ))
    })?;
    let list = InvitationList::from_spreadsheet(file, &founding.address()?)?;
    Ok((list, SeatId(inviter)))
}

async fn found(
    session: &Session,
    mut founding: Founding,
    with_bylaws: bool,
    founders: Option<&(InvitationList, SeatId)>,
) -> Result<Created, CliError> {
    let address = founding.address()?;
    let begun = session.client.contract_info(&address).await?.is_some();
    let reader = Reader::new(&session.client, &address);
    let done = if begun {
        let (group, seats) = (reader.group().await?, reader.seats().await?);
        Some(founding.check_begun(&group, &seats)?)
    } else {
        None
    };
    let bylaws = if with_bylaws {
        Some(first_bylaws(session, &founding.group.charter).await?)
    } else {
        None
    };
    founding.bylaws = sendable(session, bylaws.as_ref()).await?.cloned();
    if let Some((list, inviter)) = founders {
        if begun {
            return Err(CliError::refused(
                "an earlier attempt began creating this group without invitations: leave out --invite to finish it",
            ));
        }
        if !session.dry_run {
            list.save()?;
        }
        founding.awaits = Some(Awaited::Members {
            invitations: list.spec(*inviter),
            wait_until: FOUNDING_WAIT.after(reader.now().await?),
        });
    }
    let transactions = send(session, &founding, founding.batches(done)?).await?;
    register::wait_until_served(session, &address).await;
    let named = NameCache::groups_in(&reader, &founding.group.charter).await;
    let mut hints = vec![named.first_heir(founding.heir(), &founding.founder)];
    hints.extend(describe_wait(&founding));
    Ok(Created {
        transactions,
        named,
        heir: founding.heir().map(str::to_owned),
        address,
        name: founding.group.name,
        code_id: founding.code.id,
        seats: founding.group.seats.len(),
        resumed: begun,
        bylaws,
        invitations_folder: None,
        hints,
        charter: founding.group.charter,
    })
}

/// Leaves the bylaws out of a dry run if their ballot box doesn't exist yet.
async fn sendable<'a>(
    session: &Session,
    bylaws: Option<&'a Bylaws>,
) -> Result<Option<&'a Bylaws>, CliError> {
    if let Some(bylaws) = bylaws.filter(|_| session.dry_run)
        && session
            .client
            .contract_info(&bylaws.ballot_box)
            .await?
            .is_none()
    {
        print_stderr(
            "warning: the ballot box would be deployed first. The gas and fee below exclude it and the bylaws.",
        );
        return Ok(None);
    }
    Ok(bylaws)
}

async fn send(
    session: &Session,
    founding: &Founding,
    batches: Vec<Batch>,
) -> Result<Vec<Transaction>, CliError> {
    let mut transactions = Vec::new();
    if session.dry_run {
        // Simulate one transaction, because later messages depend on the earlier ones.
        let messages = simulatable_batches(batches)
            .into_iter()
            .flat_map(|batch| batch.messages);
        let sent = session.send(messages.collect()).await?;
        transactions.push(Transaction::from(&sent));
    } else {
        let bar = progress(founding.group.seats.len(), batches.len());
        for batch in batches {
            let sent = session.send(batch.messages).await?;
            transactions.push(Transaction::from(&sent));
            bar.set_position(u64::try_from(batch.seats).unwrap_or(u64::MAX));
        }
        if !is_native(&founding.code) {
            session.next_block().await?;
        }
        bar.finish_and_clear();
    }
    Ok(transactions)
}

/// Returns the first batches, as many as a node can simulate in one transaction, and warns if that isn't all of them.
fn simulatable_batches(mut batches: Vec<Batch>) -> Vec<Batch> {
    let (all, mut bytes) = (batches.last().map_or(0, |batch| batch.seats), 0);
    let fitting = batches.iter().take_while(|batch| {
        bytes += batch
            .messages
            .iter()
            .map(|message| message.value.len())
            .sum::<usize>();
        bytes <= MAX_DRY_RUN_BYTES
    });
    batches.truncate(fitting.count().max(1));
    if let Some(tried) = batches
        .last()
        .map(|batch| batch.seats)
        .filter(|tried| *tried < all)
    {
        print_stderr(&format!(
            "warning: a node can't simulate all {all} members at once, so the gas and fee below are for the first {tried}. \
             Without --dry-run, the group is created in several transactions."
        ));
    }
    batches
}

/// Creates a progress bar if there is more than one step. It appears on stderr if that is a terminal.
fn progress(seats: usize, steps: usize) -> ProgressBar {
    if steps < 2 {
        return ProgressBar::hidden();
    }
    let bar = ProgressBar::new(u64::try_from(seats).unwrap_or(u64::MAX));
    match ProgressStyle::with_template("Adding {bar:40} {pos} of {len} members") {
        Ok(style) => bar.with_style(style),
        Err(_) => bar,
    }
}

fn build_instantiate_msg(
    args: &CreateArgs,
    listed: Vec<SeatSpec>,
    is_by_site: bool,
    has_books: bool,
) -> Result<InstantiateMsg, CliError> {
    let file: GroupFile = match &args.file {
        Some(path) => read_json(path, "group: name, charter and seats")?,
        None => GroupFile::default(),
    };
    let stem = || {
        Some(
            args.members_file
                .as_ref()?
                .file_stem()?
                .to_str()?
                .to_owned(),
        )
    };
    let name = args.name.clone().or(file.name).or_else(stem);
    let name = name.filter(|name| !name.trim().is_empty());
    let name = name.ok_or_else(|| CliError::refused("name the group with --name"))?;
    check_line("group's name", &name).map_err(|error| CliError::refused(error.to_string()))?;
    let mut seats = file.seats;
    seats.extend(listed);
    seats.extend(args.member.iter().cloned().map(core_seat));
    if seats.is_empty() && !is_by_site {
        return Err(CliError::refused(
            "a group needs at least one member: name one with --member NAME=WALLET",
        ));
    }
    // Check the addresses now, before the first of several transactions is sent.
    for key in seats.iter().flat_map(|seat| seat.holder.keys()) {
        parse::check_prefix(key, &args.sign.chain.prefix)?;
    }
    let charter = match file.charter {
        Some(charter) => charter,
        None if has_books => args
            .preset
            .charter_with_books(&seats, args.site.currency())?,
        None => args.preset.charter(&seats)?,
    };
    if let Some(path) = &args.file {
        crate::input::warn_of_low_shares(path, &charter);
    }
    Ok(InstantiateMsg {
        name,
        charter,
        seats,
        founded: false,
    })
}

impl Report for Created {
    fn words(&self) -> String {
        let dry = self.transactions.iter().any(Transaction::is_dry_run);
        let head = match (dry, self.resumed) {
            (true, _) => "would be created at",
            (false, true) => "was created, resuming an earlier attempt, at",
            (false, false) => "was created at",
        };
        let seats = display::count(u128::try_from(self.seats).unwrap_or_default(), "member");
        let mut lines = vec![
            format!(
                "{} {head} {} with {seats}.",
                bold(&display::line(&self.name)),
                self.address
            ),
            display::charter(&self.named, &self.charter),
        ];
        lines.extend(self.bylaws.iter().flat_map(display::bylaws));
        lines.extend(self.transactions.iter().map(Transaction::words));
        lines.extend_from_slice(&self.hints);
        lines.join("\n")
    }
}
