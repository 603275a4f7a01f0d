//! `folkmoot venture start` and `folkmoot venture invite`.

use clap::Args;
use cosmwasm_std::Uint128;
use folkmoot_protocol::site_api::ventures::{self, NewPartner, NewVenture, VentureVotes};
use folkmoot_words::Words;

use crate::signing::web_app::{OnSite, WebApp};
use crate::{CliError, Output};

/// Set the terms of a venture, and print a link for each partner
#[derive(Args, Debug)]
#[command(
    after_help = "Example:\n  folkmoot venture start Hikers --name Barbecue --share 400 --partner Swimmers=200"
)]
pub struct StartArgs {
    #[command(flatten)]
    site: OnSite,
    /// The venture's name, which is public
    #[arg(long)]
    name: String,
    /// The amount that your group puts in, in the currency of its books
    #[arg(long, value_name = "SHARE")]
    share: Option<String>,
    /// A group to invite, and the amount that it puts in. Repeat for each
    #[arg(long = "partner", value_name = "NAME[=SHARE]", required = true)]
    partners: Vec<String>,
    /// How votes count: equal, members or money
    #[arg(long, default_value = "equal", value_parser = votes)]
    votes: VentureVotes,
    /// The partner whose bank account holds the money, if it isn't your group
    #[arg(long, value_name = "NAME")]
    account_holder: Option<String>,
    /// The days that members get for each joint vote [default: 7]
    #[arg(long)]
    days: Option<u32>,
    /// Let anybody read the venture's pages
    #[arg(long)]
    public: bool,
}

/// Print a link that invites another group to a joint group
#[derive(Args, Debug)]
#[command(after_help = "Example:\n  folkmoot venture invite Barbecue Rowers=100")]
pub struct InviteArgs {
    #[command(flatten)]
    site: OnSite,
    /// The group to invite, and the amount that it puts in
    #[arg(value_name = "NAME[=SHARE]")]
    partner: String,
}

fn votes(name: &str) -> Result<VentureVotes, &'static str> {
    VentureVotes::parse(name).ok_or("use equal, members or money")
}

pub async fn start(args: &StartArgs, output: &mut Output) -> Result<(), CliError> {
    let start = async |app: &WebApp| {
        let denom = denom_of(app, &args.site.group).await?;
        let partners = args
            .partners
            .iter()
            .map(|text| partner(text, denom.as_deref()));
        let partners = partners.collect::<Result<Vec<_>, _>>()?;
        let terms = NewVenture {
            name: args.name.clone(),
            share: share(args.share.as_deref().unwrap_or_default(), denom.as_deref())?,
            account_holder: account_holder(args.account_holder.as_deref(), &partners)?,
            partners,
            votes: args.votes,
            voting_days: args.days,
            public: args.public,
            sharing: None,
        };
        app.call(&ventures::START, &[&args.site.group], &terms)
            .await
    };
    args.site.report(output, start).await
}

pub async fn invite(args: &InviteArgs, output: &mut Output) -> Result<(), CliError> {
    let invite = async |app: &WebApp| {
        let denom = denom_of(app, &args.site.group).await?;
        let partner = partner(&args.partner, denom.as_deref())?;
        app.call(&ventures::INVITE, &[&args.site.group], &partner)
            .await
    };
    args.site.report(output, invite).await
}

pub(super) async fn denom_of(app: &WebApp, group: &str) -> Result<Option<String>, CliError> {
    Ok(app
        .call(&ventures::LIST, &[], &())
        .await?
        .denoms
        .remove(group))
}

fn partner(text: &str, denom: Option<&str>) -> Result<NewPartner, CliError> {
    let (name, amount) = text.rsplit_once('=').unwrap_or((text, ""));
    Ok(NewPartner {
        name: name.trim().to_owned(),
        share: share(amount.trim(), denom)?,
    })
}

pub(super) fn share(text: &str, denom: Option<&str>) -> Result<Uint128, CliError> {
    if text.is_empty() {
        return Ok(Uint128::zero());
    }
    let refused =
        |reason: &str| CliError::refused(format!("the amount {text:?} can't be used: {reason}"));
    let denom =
        denom.ok_or_else(|| refused("the group keeps no books, or your key has no vote in it"))?;
    let coin = Words::default()
        .parse_coin(text, denom)
        .map_err(|reason| refused(&reason))?;
    Uint128::try_from(coin.amount).map_err(|_| refused("it is too large"))
}

fn account_holder(name: Option<&str>, partners: &[NewPartner]) -> Result<usize, CliError> {
    let Some(name) = name else {
        return Ok(0);
    };
    let named: Vec<_> = (1..)
        .zip(partners)
        .filter(|(_, partner)| partner.name == name)
        .collect();
    match named.as_slice() {
        [(number, _)] => Ok(*number),
        _ => Err(CliError::refused(format!(
            "--account-holder must name exactly one --partner, but {name:?} names {}: leave it out for your own group",
            named.len()
        ))),
    }
}
