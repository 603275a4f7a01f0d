//! `folkmoot sign`.

mod action;
mod report;

use std::path::PathBuf;

use clap::{Args, Subcommand, ValueEnum};
use folkmoot_api::msg::{ExecuteMsg, ProposalId, SeatId, WalletSignature};
use folkmoot_api::wallet::Wallet;
use folkmoot_chain::Client;
use folkmoot_chain::clock::{Clock, SystemClock};
use folkmoot_chain::keystore::{KeyKind, KeyName};
use folkmoot_rules::{Choice, Seconds};
use folkmoot_services::seal::public_texts;
use folkmoot_wallets::{normalize_signature, sign_adr036, sign_eip191, sign_eip712};
use serde_json::Value;

use self::action::ActArgs;
use self::report::{Format, report};
use crate::args::{ChainArgs, KeystoreArgs, SignerArgs};
use crate::chain::reader::Reader;
use crate::commands::group::warn_voter;
use crate::keystore::address_of;
use crate::relayer_api::RelayerApi;
use crate::signing::draft::{draft_ballot, draft_order};
use crate::signing::file::{Signable, Signature, SignedFile, invalid_file};
use crate::signing::relayer_draft::FormRequest;
use crate::signing::sealing::Sources;
use crate::signing::web_app::SignInArgs;
use crate::site_discovery::site_of_chain;
use crate::{CliError, Output, parse};

/// Sign a vote or another action for someone else to submit
#[derive(Args, Debug)]
#[command(
    after_help = "One file can hold several signatures, from any mix of wallets. Use `sign add` to add one.\n\nExample:\n  folkmoot sign order wasm1… --withdraw 7 --key bob --out order.json\n  folkmoot sign ballot wasm1… 7 yes --wallet 0x… --format eip712\n  folkmoot sign add order.json --key eve\n  folkmoot carry order.json\n\nWith a relayer instead of a node:\n  folkmoot sign ballot wasm1… 7 yes --key bob --out ballot.json --relayer https://relay.example.org\n  folkmoot carry ballot.json --relayer https://relay.example.org"
)]
pub struct SignArgs {
    #[command(subcommand)]
    command: Command,
}

#[derive(Subcommand, Debug)]
enum Command {
    /// Sign an order: an action other than a vote, such as withdrawing a proposal or leaving
    #[command(
        after_help = "Example:\n  folkmoot sign order wasm1… --leave --key bob --out order.json\n  folkmoot sign order wasm1… --act '{\"nominate\":{\"role\":\"clerk\",\"seat\":2}}' --seat 3 --format eip191"
    )]
    Order(Box<OrderArgs>),
    /// Sign a vote
    #[command(
        after_help = "Example:\n  folkmoot sign ballot wasm1… 7 yes --reason 'I bring the charcoal' --key bob --out ballot.json\n  folkmoot sign ballot wasm1… 7 yes --seat 3 --format adr036"
    )]
    Ballot(Box<BallotArgs>),
    /// Add a signature to an existing file, using one of your keys or a signature made elsewhere. Works offline
    #[command(
        after_help = "Without --key or --signature, this prints the message to sign. A signature can be hexadecimal, base64, or the JSON\nthat the wallet returned.\n\nExample:\n  folkmoot sign add order.json --key eve\n  folkmoot sign add order.json --wallet 0x… --signature 0x…\n  folkmoot sign add order.json --format passkey"
    )]
    Add(Box<AddArgs>),
}

#[derive(Args, Debug)]
struct OrderArgs {
    /// The group's address or name
    #[arg(value_parser = parse::address)]
    group: String,
    #[command(flatten)]
    act: ActArgs,
    #[command(flatten)]
    who: ActorArgs,
    /// How long the order stays valid, at most 366d
    #[arg(long, value_name = "DURATION", default_value = "7d", value_parser = parse::period)]
    good_for: Seconds,
    /// A number for the order. Of a member's orders with the same number and expiry, only one counts [default: random]
    #[arg(long)]
    number: Option<u64>,
    #[command(flatten)]
    from: SourceArgs,
    #[command(flatten)]
    how: OutputArgs,
}

#[derive(Args, Debug)]
struct BallotArgs {
    /// The group's address or name
    #[arg(value_parser = parse::address)]
    group: String,
    /// The proposal's number
    proposal: ProposalId,
    /// yes, no, abstain, stand_aside or block, as the voting rule allows. In a sociocratic circle, consent or object
    #[arg(value_parser = parse::choice)]
    choice: Choice,
    /// The reason for your vote
    #[arg(long, value_name = "TEXT", default_value = "")]
    reason: String,
    #[command(flatten)]
    who: ActorArgs,
    /// How long the signed vote stays valid [default: until the proposal's deadline]
    #[arg(long, value_name = "DURATION", value_parser = parse::period)]
    good_for: Option<Seconds>,
    #[command(flatten)]
    from: SourceArgs,
    #[command(flatten)]
    how: OutputArgs,
}

#[derive(Args, Debug)]
struct AddArgs {
    /// The file that `sign order` or `sign ballot` wrote
    file: PathBuf,
    /// The wallet that made the signature given in --signature
    #[arg(long, value_parser = parse::wallet, requires = "signature", conflicts_with = "key")]
    wallet: Option<Wallet>,
    /// The signature that the wallet returned
    #[arg(long, value_name = "HEX|BASE64|JSON", requires = "wallet")]
    signature: Option<String>,
    #[command(flatten)]
    form: FormatArgs,
    /// The chain's address prefix
    #[arg(long, env = "FOLKMOOT_PREFIX", default_value = "wasm", hide = true)]
    prefix: String,
}

/// Who acts; unless said, the seat of the key that signs.
#[derive(Args, Debug)]
struct ActorArgs {
    /// The member who acts [default: the wallet's owner]
    #[arg(long)]
    seat: Option<SeatId>,
    /// The wallet that will sign [default: the wallet of --key]
    #[arg(long, value_parser = parse::wallet)]
    wallet: Option<Wallet>,
}

/// Who says what is to be signed.
#[derive(Args, Debug)]
struct SourceArgs {
    #[command(flatten)]
    chain: ChainArgs,
    /// Get the message to sign from this relayer instead of a node
    #[arg(long, value_name = "URL", conflicts_with = "seat")]
    relayer: Option<String>,
}

#[derive(Args, Debug)]
struct OutputArgs {
    #[command(flatten)]
    form: FormatArgs,
    /// Write to this file, to add more signatures or submit it later. Required with --key
    #[arg(long, value_name = "FILE", required_unless_present = "format")]
    out: Option<PathBuf>,
}

#[derive(Args, Debug)]
struct FormatArgs {
    /// Print the exact message that a wallet signs in this format. With --key, sign in this format
    #[arg(long)]
    format: Option<Format>,
    /// Sign with this key from the keystore
    #[arg(long, value_name = "NAME")]
    key: Option<KeyName>,
    #[command(flatten)]
    keys: KeystoreArgs,
}

pub async fn run(args: SignArgs, output: &mut Output) -> Result<(), CliError> {
    match args.command {
        Command::Order(args) => order(*args, output).await,
        Command::Ballot(args) => ballot(*args, output).await,
        Command::Add(args) => add(*args, output).await,
    }
}

async fn order(args: OrderArgs, output: &mut Output) -> Result<(), CliError> {
    let act = args
        .from
        .seal(&args.how.form, &args.group, args.act.act()?)
        .await?;
    if let Some(relayer) = &args.from.relayer {
        let wallet = args.who.wallet(&args.how.form, &args.from.chain.prefix)?;
        let request = FormRequest {
            api: &RelayerApi::at(relayer)?,
            group: &args.group,
            wallet: &wallet,
            expires: Some(SystemClock.now().saturating_add(args.good_for.0)),
        };
        let file = request.order(act, args.number).await?;
        return finish(file, args.how, &args.from.chain.prefix, output).await;
    }
    let client = Client::connect(&args.from.chain.node).await?;
    let reader = Reader::new(&client, &args.group);
    let seat = match act.outside_signer_for() {
        Some(seat) => seat,
        None => {
            args.who
                .seat(&reader, &args.how.form, &args.from.chain.prefix)
                .await?
        }
    };
    let file = draft_order(&reader, seat, act, args.number, args.good_for).await?;
    finish(file, args.how, &args.from.chain.prefix, output).await
}

async fn ballot(mut args: BallotArgs, output: &mut Output) -> Result<(), CliError> {
    let vote = ExecuteMsg::Vote {
        proposal: args.proposal,
        choice: args.choice,
        reason: Some(args.reason.clone()),
    };
    if let ExecuteMsg::Vote { reason, .. } =
        args.from.seal(&args.how.form, &args.group, vote).await?
    {
        args.reason = reason.unwrap_or_default();
    }
    if let Some(relayer) = &args.from.relayer {
        let wallet = args.who.wallet(&args.how.form, &args.from.chain.prefix)?;
        let good_for = args.good_for;
        let request = FormRequest {
            api: &RelayerApi::at(relayer)?,
            group: &args.group,
            wallet: &wallet,
            expires: good_for.map(|period| SystemClock.now().saturating_add(period.0)),
        };
        let file = request
            .ballot(args.proposal, args.choice, args.reason)
            .await?;
        return finish(file, args.how, &args.from.chain.prefix, output).await;
    }
    let client = Client::connect(&args.from.chain.node).await?;
    let reader = Reader::new(&client, &args.group);
    let seat = args
        .who
        .seat(&reader, &args.how.form, &args.from.chain.prefix)
        .await?;
    let vote = (args.choice, args.reason);
    let view = reader.proposal(args.proposal).await?;
    let file = draft_ballot(&reader, seat, &view, vote, args.good_for).await?;
    warn_voter(&reader, &view).await;
    finish(file, args.how, &args.from.chain.prefix, output).await
}

async fn finish(
    mut file: SignedFile,
    how: OutputArgs,
    prefix: &str,
    output: &mut Output,
) -> Result<(), CliError> {
    let named = how.out.clone().unwrap_or_default();
    let signable = signable(&file, &named)?;
    if how.form.key.is_some() && how.out.is_none() {
        return Err(CliError::refused(
            "use --out to choose the file to write the signature to",
        ));
    }
    let signed = how.form.sign(&signable, prefix).await?;
    file.signatures
        .extend(signed.as_ref().map(Signature::from_signed));
    if let Some(path) = &how.out {
        file.write(path, false)?;
    }
    let exactly = how.form.format.filter(|_| signed.is_none());
    let signed_by = signed.into_iter().map(|one| one.wallet).collect();
    report(&file, signable, signed_by, how.out, exactly).print(output)
}

async fn add(args: AddArgs, output: &mut Output) -> Result<(), CliError> {
    let mut file = SignedFile::read(&args.file)?;
    let signable = signable(&file, &args.file)?;
    let given = match (args.wallet, args.signature) {
        (Some(wallet), Some(answer)) => {
            let answer = if answer.starts_with('{') {
                serde_json::from_slice(answer.as_bytes()).map_err(|error| {
                    CliError::refused(format!("the signature of wallet {wallet}: {error}"))
                })?
            } else {
                Value::String(answer)
            };
            let signed = normalize_signature(&wallet, &answer, &signable.digest, &signable.text);
            Some(signed.map_err(|error| {
                CliError::refused(format!("the signature of wallet {wallet}: {error}"))
            })?)
        }
        _ => args.form.sign(&signable, &args.prefix).await?,
    };
    if let Some(signed) = &given {
        file.signatures.push(Signature::from_signed(signed));
    }
    let signed = if file.signatures.is_empty() {
        Vec::new()
    } else {
        file.verify_signatures()
            .map_err(|error| invalid_file(&args.file, error.to_string()))?
    };
    if given.is_some() {
        file.signatures = signed.iter().map(Signature::from_signed).collect();
        file.write(&args.file, true)?;
    }
    let exactly = args.form.format.filter(|_| given.is_none());
    let signed_by = signed.into_iter().map(|one| one.wallet).collect();
    let report = report(&file, signable, signed_by, Some(args.file), exactly);
    report.print(output)
}

fn signable(file: &SignedFile, path: &std::path::Path) -> Result<Signable, CliError> {
    file.signable()
        .map_err(|error| invalid_file(path, error.to_string()))
}

impl SourceArgs {
    /// Signs in with `--key` if the message has a private text. Without it, a script's token or the only key will do.
    async fn seal(
        &self,
        form: &FormatArgs,
        group: &str,
        message: ExecuteMsg,
    ) -> Result<ExecuteMsg, CliError> {
        if public_texts(&message).is_empty() {
            return Ok(message);
        }
        let node = match self.relayer {
            Some(_) => None,
            None => Some(Client::connect(&self.chain.node).await?),
        };
        let of_node = || site_of_chain(&self.chain, &form.keys.home, node.as_ref()?.chain_id());
        let signer = SignerArgs {
            key: form.key.clone(),
            keys: form.keys.clone(),
            gas_price: None,
            denom: String::new(),
            gas_percent: None,
        };
        let site = self.relayer.clone().or_else(of_node);
        let site = site.map(|site| SignInArgs::new(site, &self.chain, &signer));
        let sources = Sources {
            site: site.as_ref(),
            node: node.as_ref(),
        };
        Box::pin(sources.seal(group, message, false)).await
    }
}

impl ActorArgs {
    /// Returns `--seat`, or else the seat of the signing wallet.
    async fn seat(
        &self,
        reader: &Reader<'_>,
        form: &FormatArgs,
        prefix: &str,
    ) -> Result<SeatId, CliError> {
        if let Some(seat) = self.seat {
            return Ok(reader.seat(seat).await?.seat);
        }
        let wallet = self.wallet(form, prefix)?;
        Ok(reader.require_seat(&wallet).await?.seat)
    }

    /// Returns `--wallet`, or else the address of `--key`.
    fn wallet(&self, form: &FormatArgs, prefix: &str) -> Result<String, CliError> {
        match (&self.wallet, &form.key) {
            (Some(wallet), _) => Ok(wallet.key().to_owned()),
            (None, Some(name)) => address_of(&form.info(name)?, prefix),
            (None, None) => Err(CliError::refused(
                "choose who acts with --wallet or --key, or with --seat if you use a node",
            )),
        }
    }
}

impl FormatArgs {
    fn info(&self, name: &KeyName) -> Result<folkmoot_chain::keystore::KeyInfo, CliError> {
        let found = self.keys.list()?.into_iter().find(|key| key.name == *name);
        let folder = self.keys.folder()?;
        found.ok_or_else(|| {
            let folder = folder.display();
            CliError::refused(format!("there is no key {name} in {folder}"))
        })
    }

    /// Signs with `--key`, if it was given.
    async fn sign(
        &self,
        signable: &Signable,
        prefix: &str,
    ) -> Result<Option<WalletSignature>, CliError> {
        let Some(name) = &self.key else {
            return Ok(None);
        };
        let kind = self.info(name)?.kind;
        let text = &signable.text;
        let store = self.keys.open()?;
        Ok(Some(match (kind, self.format) {
            (KeyKind::Ethereum, None | Some(Format::Eip712)) => {
                sign_eip712(&store.load_ethereum(name)?, &signable.digest)?
            }
            (KeyKind::Ethereum, Some(Format::Eip191)) => {
                sign_eip191(&store.load_ethereum(name)?, text)?
            }
            (KeyKind::Cosmos, None | Some(Format::Adr036)) => {
                sign_adr036(&store.load(name)?, prefix, text).await?
            }
            (kind, Some(format)) => {
                let format = format.to_possible_value();
                let format = format.as_ref().map_or("", |value| value.get_name());
                return Err(CliError::refused(format!(
                    "key {name} is of type {kind}, which can't sign {format}"
                )));
            }
        }))
    }
}
