//! `folkmoot venture oversight`.

use clap::Args;
use folkmoot_protocol::site_api::ventures::{self, NewOversight, OversightSide};

use super::start::{denom_of, share};
use crate::signing::web_app::{OnSite, WebApp};
use crate::{CliError, Output};

/// Ask a group to review your payments, or offer to review its payments, and print its link
#[derive(Args, Debug)]
#[command(
    after_help = "The other group accepts the link. The oversight group then proposes the plan, and the team does so last.\n\nExample:\n  folkmoot venture oversight Gardeners --by Funders --funders"
)]
pub struct OversightArgs {
    #[command(flatten)]
    site: OnSite,
    /// The group that will review your group's payments
    #[arg(
        long,
        value_name = "NAME",
        required_unless_present = "of",
        conflicts_with = "of"
    )]
    by: Option<String>,
    /// The team whose payments your group will review
    #[arg(long, value_name = "NAME")]
    of: Option<String>,
    /// The days that a review lasts, unless the oversight group needs longer to vote [default: 14]
    #[arg(long)]
    days: Option<u32>,
    /// Make the oversight group's members observers in the team, so that they can put in money
    #[arg(long)]
    funders: bool,
    /// The total that the team can pay in 30 days without a review, in the currency of your books
    #[arg(long, value_name = "AMOUNT")]
    small_payments: Option<String>,
}

pub async fn run(args: &OversightArgs, output: &mut Output) -> Result<(), CliError> {
    let (side, other) = match &args.by {
        Some(overseer) => (OversightSide::Team, overseer.clone()),
        None => (OversightSide::Overseer, args.of.clone().unwrap_or_default()),
    };
    let start = async |app: &WebApp| {
        let denom = denom_of(app, &args.site.group).await?;
        let total = args.small_payments.as_deref().unwrap_or_default();
        let terms = NewOversight {
            side,
            other: other.clone(),
            review_days: args.days,
            funders: args.funders,
            small_payments: share(total, denom.as_deref())?,
        };
        app.call(&ventures::START_OVERSIGHT, &[&args.site.group], &terms)
            .await
    };
    args.site.report(output, start).await
}
