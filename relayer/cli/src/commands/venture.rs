//! `folkmoot venture`.

mod oversight;
mod propose;
mod reports;
mod select;
mod start;

use clap::{Args, Subcommand};
use folkmoot_protocol::site_api::Done;
use folkmoot_protocol::site_api::ventures::{self, PartnerLinkChange, PartnerSite};

use self::select::{find_plan, open_link, secret_of};
use crate::signing::web_app::{OnSite, SignInArgs, WebApp};
use crate::{CliError, Output};

/// Form a joint venture with other groups, on your site or on theirs, or start oversight
#[derive(Args, Debug)]
#[command(
    after_help = "One group sets the terms, each partner accepts its link, and then every group votes once.\n\nExample:\n  folkmoot venture start Hikers --name Barbecue --share 400 --partner Swimmers=200\n  folkmoot venture accept Swimmers https://vote.example.org/partner/3f9c --key sam\n  folkmoot venture propose Hikers Barbecue"
)]
pub struct VentureArgs {
    #[command(subcommand)]
    command: Command,
}

#[derive(Subcommand, Debug)]
enum Command {
    Start(start::StartArgs),
    Invite(start::InviteArgs),
    Oversight(oversight::OversightArgs),
    /// Show the terms of a partner's link, without using it up
    #[command(
        after_help = "Example:\n  folkmoot venture read https://vote.example.org/partner/3f9c"
    )]
    Read {
        /// The link that the inviting group sent
        link: String,
        #[command(flatten)]
        sign_in: Box<SignInArgs>,
    },
    /// Answer a partner's link for your group, which is bound only once it has voted
    #[command(
        after_help = "Example:\n  folkmoot venture accept Swimmers https://vote.example.org/partner/3f9c"
    )]
    Accept {
        #[command(flatten)]
        site: OnSite,
        /// The link that the inviting group sent, from your site or another
        link: String,
    },
    Propose(Box<propose::ProposeArgs>),
    /// List your groups' plans, and how far each partner has come
    #[command(after_help = "Example:\n  folkmoot venture list")]
    List(Box<SignInArgs>),
    /// Replace or revoke a partner's link, and discard its answer
    #[command(after_help = "Example:\n  folkmoot venture link Barbecue 1 --revoke")]
    Link {
        /// The plan's ID, or the venture's name
        plan: String,
        /// The partner's number, as `venture list` prints it
        partner: usize,
        /// Make no new link
        #[arg(long)]
        revoke: bool,
        #[command(flatten)]
        sign_in: Box<SignInArgs>,
    },
    /// Send the terms to a partner's site, if that site can't reach yours
    #[command(after_help = "Example:\n  folkmoot venture site Barbecue 1 https://swim.example.org")]
    Site {
        /// The plan's ID, or the venture's name
        plan: String,
        /// The partner's number, as `venture list` prints it
        partner: usize,
        /// The address of the partner's site
        url: String,
        #[command(flatten)]
        sign_in: Box<SignInArgs>,
    },
    /// Call a plan off, before the inviting group votes on it
    #[command(after_help = "Example:\n  folkmoot venture cancel Barbecue")]
    Cancel {
        /// The plan's ID, or the venture's name
        plan: String,
        #[command(flatten)]
        sign_in: Box<SignInArgs>,
    },
}

pub async fn run(args: VentureArgs, output: &mut Output) -> Result<(), CliError> {
    match args.command {
        Command::Start(args) => start::start(&args, output).await,
        Command::Invite(args) => start::invite(&args, output).await,
        Command::Oversight(args) => oversight::run(&args, output).await,
        Command::Read { link, sign_in } => {
            secret_of(&link)?;
            let read = async |app: &WebApp| open_link(app, &link).await;
            output.print(&WebApp::with(&sign_in, read).await?)
        }
        Command::Accept { site, link } => {
            let secret = secret_of(&link)?;
            let accept = async |app: &WebApp| {
                open_link(app, &link).await?;
                app.call(&ventures::ACCEPT, &[&site.group], &secret).await
            };
            site.report(output, accept).await
        }
        Command::Propose(args) => output.print(&propose::run(&args).await?),
        Command::List(sign_in) => {
            let list = async |app: &WebApp| app.call(&ventures::LIST, &[], &()).await;
            let plans = WebApp::with(&sign_in, list).await?.plans;
            if plans.is_empty() && !output.is_json() {
                return output.line("Your groups have planned no venture.");
            }
            plans.iter().try_for_each(|plan| output.print(plan))
        }
        Command::Link {
            plan,
            partner,
            revoke,
            sign_in,
        } => {
            let change = async |app: &WebApp| {
                let id = find_plan(app, &plan).await?.id;
                app.call(
                    &ventures::CHANGE_LINK,
                    &[&id],
                    &PartnerLinkChange { partner, revoke },
                )
                .await
            };
            output.print(&WebApp::with(&sign_in, change).await?)
        }
        Command::Site {
            plan,
            partner,
            url,
            sign_in,
        } => {
            let named = PartnerSite { partner, site: url };
            let name = async |app: &WebApp| {
                let id = find_plan(app, &plan).await?.id;
                app.call(&ventures::NAME_SITE, &[&id], &named).await
            };
            output.print(&WebApp::with(&sign_in, name).await?)
        }
        Command::Cancel { plan, sign_in } => {
            let cancel = async |app: &WebApp| {
                let id = find_plan(app, &plan).await?.id;
                app.call(&ventures::CANCEL, &[&id], &Done {}).await
            };
            output.print(&WebApp::with(&sign_in, cancel).await?)
        }
    }
}
